package dev.ordeal.agent.consul;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.consul.ConsulApi.Service;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the node's service at the Consul agent in line with its member key, in a task of its own,
 * so that the HA cycle never waits for the service catalog.
 */
final class ServiceRegistration {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration REMOVAL_WAIT = Duration.ofSeconds(1);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  private final World world;
  private final TaskGroup tasks;
  private final MemberService member;
  private final AgentMessages log;
  private final Mailbox<Boolean> wakeUps;

  private Optional<ConsulApi> agent = Optional.empty();
  private Optional<ConsulSection.Service> settings = Optional.empty();
  private Map<String, Object> value = Map.of();
  private Duration timeToLive = Duration.ZERO;
  private boolean started;
  private volatile boolean closed;

  /**
   * Counts the events after which the Consul agent may no longer have the service: it is then
   * registered again, even if it is the same.
   */
  private int generation;

  private volatile Optional<Request> done = Optional.empty();

  /** What to send to {@code agent}: a service, or its removal. */
  private record Request(ConsulApi agent, int generation, Optional<Service> service) {}

  ServiceRegistration(World world, TaskGroup tasks, MemberService member, AgentMessages log) {
    this.world = world;
    this.tasks = tasks;
    this.member = member;
    this.log = log;
    this.wakeUps = world.mailbox();
  }

  /**
   * @param fresh empty if {@code register_service} is off
   */
  synchronized void use(ConsulApi at, Optional<ConsulSection.Service> fresh) {
    agent = Optional.of(at);
    settings = fresh;
    if (fresh.isPresent() && !started) {
      started = true;
      if (!member.name().equals(member.scope())) {
        log.warning(
            "Using %s as consul service name instead of scope name %s"
                .formatted(member.name(), member.scope()));
      }
      tasks.spawn("register the Consul service", this::run);
    }
    wake();
  }

  /** The previous session may have ended because Consul lost its data. */
  synchronized void sessionCreated(Duration granted) {
    timeToLive = granted;
    generation++;
    wake();
  }

  /** Consul removes a service whose check fails for long, as it does while the server is down. */
  synchronized void memberChanged(Map<String, Object> fresh) {
    if (!String.valueOf(value.get("state")).equals(String.valueOf(fresh.get("state")))
        || !String.valueOf(value.get("role")).equals(String.valueOf(fresh.get("role")))) {
      generation++;
    }
    value = fresh;
    wake();
  }

  private void wake() {
    if (started) {
      wakeUps.put(true);
    }
  }

  /** Waits briefly for a pending removal: the agent may exit after reporting a stopped server. */
  void awaitRemoval() {
    Moment end = world.monotonic().plus(REMOVAL_WAIT);
    while (pending().filter(request -> request.service().isEmpty()).isPresent()
        && world.monotonic().isBefore(end)) {
      world.sleep(CHECK_INTERVAL);
    }
  }

  /** A server in transition keeps its service, whose check fails meanwhile. */
  private synchronized Optional<Request> pending() {
    if (!started) {
      return Optional.empty();
    }
    ConsulApi at = agent.orElseThrow();
    Optional<Request> wanted =
        settings.isEmpty() || "stopped".equals(value.get("state"))
            ? Optional.of(new Request(at, 0, Optional.empty()))
            : member
                .of(value, settings.get(), timeToLive)
                .map(service -> new Request(at, generation, Optional.of(service)));
    return wanted.equals(done) ? Optional.empty() : wanted;
  }

  private void run() {
    String reported = "";
    while (!closed) {
      Optional<Request> request = pending();
      if (request.isEmpty()) {
        wakeUps.take(Duration.ofMinutes(1));
        continue;
      }
      try {
        send(request.get());
        reported = "";
      } catch (ConsulFailure e) {
        String problem =
            "could not update Consul service %s: %s"
                .formatted(
                    member.id(), ConsulErrors.failure(request.get().agent(), e).getMessage());
        if (!problem.equals(reported)) {
          log.warning(problem + "; retrying");
        }
        reported = problem;
        wakeUps.take(RETRY_INTERVAL);
      }
    }
  }

  private void send(Request request) throws ConsulFailure {
    // A request without an answer may have taken effect.
    done = Optional.empty();
    if (request.service().isPresent()) {
      Service service = request.service().get();
      request.agent().register(service, LIMIT);
      log.info("Register service " + service.name() + ", tags " + service.tags());
    } else {
      request.agent().deregister(member.id(), LIMIT);
      log.info("Deregister service " + member.id());
    }
    done = Optional.of(request);
  }

  synchronized void close() {
    closed = true;
    wake();
  }
}
