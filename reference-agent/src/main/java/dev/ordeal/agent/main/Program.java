package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.ConfigurationCheck;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.CtlSection;
import dev.ordeal.agent.configuration.EffectivePostgresql;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.cycle.Agent;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.guardian.GuardianFile;
import dev.ordeal.agent.guardian.GuardianProcess;
import dev.ordeal.agent.logging.AgentLogging;
import dev.ordeal.agent.peers.HttpPeerCalls;
import dev.ordeal.agent.peers.RestPeers;
import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.agent.policy.rules.NameInUse;
import dev.ordeal.agent.postgres.PostgresServer;
import dev.ordeal.agent.postgres.connection.PgBouncerConsoles;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.process.InstalledServer;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.processes.Signals;
import dev.ordeal.agent.rest.RestServer;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.store.StoreAccess;
import dev.ordeal.agent.watchdog.DeviceWatchdog;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskFailed;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The agent's main class. Exits with 0 after SIGTERM, with 2 for invalid arguments, with 1
 * otherwise.
 */
public final class Program {
  private static final int USAGE_ERROR = 2;

  /** Until then the CPUs are needed to bring the server back. */
  private static final Duration AFTER_START = Duration.ofSeconds(2);

  private Program() {}

  /** Runs the agent until it is stopped. */
  public static void main(String[] args) throws InterruptedException {
    AddressCache.shorten();
    Arguments arguments;
    try {
      arguments = Arguments.of(args);
    } catch (Arguments.UsageError e) {
      System.err.println(e.getMessage() + "\n" + Arguments.HELP);
      System.exit(USAGE_ERROR);
      return;
    }
    switch (arguments.action()) {
      case HELP -> System.out.print(Arguments.HELP);
      case VERSION -> System.out.println("reference-agent " + MemberIdentity.CONTRACT_VERSION);
      case VALIDATE -> System.exit(validate(arguments));
      case GENERATE, GENERATE_SAMPLE ->
          System.exit(ConfigurationGenerator.run(arguments, System.getenv()));
      case RUN -> run(arguments.configuration());
    }
  }

  private static int validate(Arguments arguments) {
    Map<String, String> environment = System.getenv();
    var findings = ConfigurationCheck.of(arguments.configuration(), environment);
    findings.warnings().forEach(System.err::println);
    List<String> problems = findings.problems();
    problems.forEach(System.err::println);
    if (problems.isEmpty() && arguments.print()) {
      try {
        System.out.print(ConfigurationCheck.merged(arguments.configuration(), environment));
      } catch (BadConfiguration e) {
        e.lines().forEach(System.err::println);
        return 1;
      }
    }
    return problems.isEmpty() ? 0 : 1;
  }

  private static void run(Optional<Path> path) throws InterruptedException {
    LocalConfiguration configuration;
    try {
      configuration = ConfigurationReader.read(path, System.getenv());
    } catch (BadConfiguration e) {
      e.lines().forEach(System.err::println);
      System.exit(1);
      return;
    }
    AgentLogging.configure(configuration.log()).forEach(System.err::println);
    run(configuration, () -> ConfigurationReader.read(path, System.getenv()));
  }

  /** Logs the failure of a task, as most tasks are never joined. */
  private static void logFailure(AgentMessages log, String task, Throwable error) {
    if (!(error instanceof PortFailure)) {
      log.internalError("task '" + task + "'", new TaskFailed(task, error));
    }
  }

  private static void run(LocalConfiguration configuration, ConfigurationReloader.Files files)
      throws InterruptedException {
    var log = new ConsoleLog();
    RealWorld world =
        RealWorld.of(ProcessHandle.current().pid())
            .withErrorListener((task, error) -> logFailure(log, task, error));
    TaskGroup group = world.group("agent");
    var identity =
        new MemberIdentity(
            configuration.scope(), configuration.name(), MemberIdentity.CONTRACT_VERSION);
    var reloading = new ConfigurationReloader(configuration, files, log);
    ConfigurationReader.warnings(configuration).forEach(log::warning);
    if (configuration.bootstrap().filter(BootstrapSection::namesUsers).isPresent()) {
      log.error("bootstrap.users is not supported; create users with a post_bootstrap command");
    }
    ServerSettings settings =
        Wiring.server(configuration, EffectivePostgresql.section(Map.of(), configuration));
    var store = connect(world, configuration, group, log);
    var dcs = new KeyValueDcs(world, store.store());
    var local = LocalServer.of(world, settings);
    var postgres = new PostgresServer(local.parts(), local::tools);
    var installed = new InstalledServer(settings);
    var effective =
        new NodeSettings(
            reloading::configuration,
            installed::parameters,
            postgres::keptConfiguration,
            settings,
            log);
    var calls = peerCalls(configuration.ctl());
    var peers = new RestPeers(world, group, calls, identity.scope());
    // Java's first connections to the server and the DCS are slow, so open them in parallel.
    group.spawn("first status query", postgres::status);
    group.spawn("read the server's parameters", installed::parameters);
    var guard =
        new GuardianProcess(
            world,
            GuardianFile.in(
                Path.of(System.getProperty("java.io.tmpdir")),
                configuration.scope(),
                configuration.name(),
                settings.dataDirectory()),
            settings.dataDirectory(),
            GuardianJava.command());
    local.postmaster().reportTo(guard::watch);
    var watchdog = new DeviceWatchdog(world, configuration.watchdog(), log);
    var addresses = new PublishedAddresses(configuration);
    var ended = new CountDownLatch(1);
    var code = new AtomicInteger(1);
    var agent =
        new Agent(
            new AgentParts(
                world,
                HaPolicy.STANDARD,
                identity,
                addresses,
                reloading::tags,
                configuration.bootstrap().isPresent(),
                settings.bootstrap().dcs(),
                effective,
                dcs,
                postgres,
                peers,
                guard,
                watchdog,
                log,
                reloading::reload,
                exit -> end(code, exit, ended)),
            Optional.of(
                new PgBouncerConsoles(
                    () -> reloading.configuration().pgbouncer(), settings, group, log)),
            group);
    if (agent.isNameTaken()) {
      log.critical(NameInUse.refusal(identity.name()));
      exit(1);
    }
    var rest =
        new RestServer(
            Wiring.rest(configuration.restApi()), identity, agent.requests(), dcs, world);
    try {
      rest.start();
    } catch (IOException e) {
      log.error("could not start the REST API: " + e.getMessage() + "; check section restapi");
      exit(1);
    }
    warmUp(group, calls, addresses);
    reloading.onChange(_ -> effective.reload());
    reloading.onChange(fresh -> watchdog.use(fresh.watchdog()));
    reloading.onChange(fresh -> {
      rest.reload(Wiring.rest(fresh.restApi()));
      addresses.use(fresh);
    });
    reloading.onChange(fresh -> {
      calls.use(Wiring.credentials(fresh.ctl()), Wiring.towardsPeers(fresh.ctl()));
      warmUp(group, calls, addresses);
    });
    reloading.onChange(fresh -> store.use(fresh.dcs()));
    onSignal("TERM", () -> end(code, 0, ended));
    onSignal("INT", () -> end(code, 0, ended));
    onSignal("HUP", () -> agent.requests().reload());
    agent.start();
    group.spawnDedicated(
        "link the call for signals",
        () -> {
          world.sleep(AFTER_START);
          Signals.prepare();
        });
    ended.await();
    rest.stop();
    agent.stop();
    guard.close();
    exit(code.get());
  }

  private static void warmUp(TaskGroup group, HttpPeerCalls calls, Map<String, String> addresses) {
    group.spawn("warm up TLS", () -> calls.warmUp(addresses.getOrDefault("api_url", "")));
  }

  private static StoreAccess<DcsSection> connect(
      RealWorld world, LocalConfiguration configuration, TaskGroup group, AgentMessages log) {
    try {
      return StoreClients.connect(world, configuration, group, log);
    } catch (IOException e) {
      System.err.println(e.getMessage());
      exit(1);
      throw new IllegalStateException(e);
    }
  }

  private static HttpPeerCalls peerCalls(CtlSection section) {
    try {
      return new HttpPeerCalls(Wiring.credentials(section), Wiring.towardsPeers(section));
    } catch (IOException e) {
      System.err.println(
          "could not load the TLS files of section ctl or restapi: "
              + e.getMessage()
              + "; check their paths, permissions and format");
      exit(1);
      throw new IllegalStateException(e);
    }
  }

  private static void exit(int code) {
    AgentLogging.stop();
    System.exit(code);
  }

  private static void end(AtomicInteger code, int with, CountDownLatch ended) {
    code.set(with);
    ended.countDown();
  }

  /** By default the JVM would exit with 143 on SIGTERM, and also end on SIGHUP. */
  private static void onSignal(String name, Runnable action) {
    sun.misc.Signal.handle(new sun.misc.Signal(name), signal -> action.run());
  }
}
