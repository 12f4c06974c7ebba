package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.configuration.ConnectionStrings;
import dev.ordeal.agent.configuration.PgBouncerSection;
import dev.ordeal.agent.configuration.ServerUser;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Poolers;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Pauses and resumes PgBouncer with {@code psql}, because its console rejects the JDBC driver. */
public final class PgBouncerConsoles implements Poolers {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(1);
  private static final Duration RESUME_LIMIT = Duration.ofSeconds(3);

  /** A proxy that still has the old primary too sends every other session there. */
  private static final int TRIAL_SESSIONS = 3;

  /** The errors for a command whose result is in force already. */
  private static final Pattern NEEDLESS =
      Pattern.compile("(?i)already suspended/paused|not paused/suspended");

  private final Supplier<Optional<PgBouncerSection>> section;
  private final ServerSettings server;
  private final TaskGroup group;
  private final AgentMessages log;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /**
   * @param section read for each use, since a reload may change it
   */
  public PgBouncerConsoles(
      Supplier<Optional<PgBouncerSection>> section,
      ServerSettings server,
      TaskGroup group,
      AgentMessages log) {
    this.section = section;
    this.server = server;
    this.group = group;
    this.log = log;
  }

  @Override
  public Optional<Duration> longestPause() {
    return section.get().map(PgBouncerSection::pauseTimeout);
  }

  @Override
  public void pause() {
    reported.clear();
    section
        .get()
        .ifPresent(poolers ->
            send("PAUSE", poolers.hosts(), poolers.user(), () -> true, poolers.drainTimeout()));
  }

  @Override
  public Resumption resumption() {
    Optional<PgBouncerSection> poolers = section.get();
    if (poolers.isEmpty()) {
      return _ -> true;
    }
    List<HostAndPort> remaining = new ArrayList<>(poolers.get().hosts());
    return isDue -> {
      remaining.removeAll(send("RESUME", remaining, poolers.get().user(), isDue, RESUME_LIMIT));
      return remaining.isEmpty();
    };
  }

  @Override
  public boolean leadToPrimary() {
    Optional<HostAndPort> route = section.get().map(PgBouncerSection::route);
    if (route.isEmpty()) {
      return true;
    }
    var reached = new AtomicInteger();
    IntStream.range(0, TRIAL_SESSIONS)
        .mapToObj(_ ->
            group.spawnDedicated(
                "try the route",
                () -> {
                  if (reachesPrimary(route.get())) {
                    reached.incrementAndGet();
                  }
                }))
        .toList()
        .forEach(task -> task.join(LOGIN_LIMIT.multipliedBy(2)));
    return reached.get() == TRIAL_SESSIONS;
  }

  private boolean reachesPrimary(HostAndPort route) {
    Properties properties = Connections.properties(server.logins().rewind());
    properties.setProperty("targetServerType", "primary");
    properties.setProperty("assumeMinServerVersion", "14");
    properties.setProperty("ApplicationName", server.name());
    for (String timeout : List.of("connectTimeout", "loginTimeout", "socketTimeout")) {
      properties.setProperty(timeout, "" + LOGIN_LIMIT.toSeconds());
    }
    String url = Connections.url(List.of(route.host()), route.port(), server.logins().database());
    try (var _ = DriverManager.getConnection(url, properties)) {
      return true;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("28")) {
        warn("could not log in at pgbouncer.route: " + e.getMessage());
      }
      return false;
    }
  }

  /** To all poolers at once; returns those that have confirmed it. */
  private Set<HostAndPort> send(
      String command,
      List<HostAndPort> hosts,
      ServerUser user,
      BooleanSupplier isDue,
      Duration limit) {
    var decision = new CompletableFuture<Boolean>();
    Set<HostAndPort> confirmed = ConcurrentHashMap.newKeySet();
    List<Task> tasks =
        hosts.stream()
            .map(host ->
                group.spawnDedicated(
                    command + " " + host,
                    () -> {
                      if (send(command, host, user, decision::join, limit)) {
                        confirmed.add(host);
                      }
                    }))
            .toList();
    try {
      decision.complete(isDue.getAsBoolean());
    } finally {
      decision.complete(false);
    }
    // Each ends by its own limits, and none may still send its command after this method.
    tasks.forEach(task -> task.join(limit.plus(LOGIN_LIMIT)));
    return confirmed;
  }

  private boolean send(
      String command, HostAndPort host, ServerUser user, BooleanSupplier isDue, Duration limit) {
    SortedMap<String, String> options = new TreeMap<>(user.options());
    options.put("host", host.host());
    options.put("port", "" + host.port());
    options.put("dbname", "pgbouncer");
    options.put("user", user.username().orElse(""));
    options.put("connect_timeout", "" + LOGIN_LIMIT.toSeconds());
    try {
      PostgresTool.runOnInput(
          server.command(
              "psql",
              "-XAtw",
              "--dbname=" + ConnectionStrings.text(options),
              "--set=ON_ERROR_STOP=1"),
          user.password().map(password -> Map.of("PGPASSWORD", password)).orElse(Map.of()),
          () -> isDue.getAsBoolean() ? command + ";\n" : "",
          limit);
      if (!isDue.getAsBoolean()) {
        return false;
      }
      log.info("PgBouncer at %s has confirmed %s".formatted(host, command));
      return true;
    } catch (PortFailure e) {
      boolean isInForce = NEEDLESS.matcher(e.getMessage()).find();
      if (!isInForce) {
        warn("PgBouncer at %s has not confirmed %s: %s".formatted(host, command, e.getMessage()));
      }
      return isInForce;
    }
  }

  /** Once for each switchover. */
  private void warn(String message) {
    if (reported.add(message)) {
      log.warning(message);
    }
  }
}
