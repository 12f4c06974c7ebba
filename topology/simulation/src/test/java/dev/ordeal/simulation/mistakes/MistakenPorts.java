package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.cycle.AgentParts;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.GuardianControl;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.simulation.ports.InterceptedPort;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds planted mistakes to one agent's ports to the store, the server and the guardian. */
final class MistakenPorts {
  static final Duration DELAY = Duration.ofSeconds(5);
  private static final Duration START_LIMIT = Duration.ofDays(1);

  private final Set<PlantedBug> planted;
  private final AgentParts original;
  private final Dcs dcs;
  private final Postgres postgres;
  private final GuardianControl guard;
  private StoreView lastRead = StoreView.EMPTY;
  private boolean guardStopped;
  private boolean primary;

  MistakenPorts(Set<PlantedBug> planted, AgentParts original) {
    this.planted = planted;
    this.original = original;
    this.dcs = InterceptedPort.on(Dcs.class, original.dcs(), storeInterceptors());
    this.postgres = InterceptedPort.on(Postgres.class, original.postgres(), serverInterceptors());
    this.guard =
        InterceptedPort.on(GuardianControl.class, original.guard(), guardianInterceptors());
  }

  Dcs dcs() {
    return dcs;
  }

  Postgres postgres() {
    return postgres;
  }

  GuardianControl guard() {
    return guard;
  }

  /** Releases the guardian too early after a decision to stop, where that is planted. */
  Decision afterDecision(Decision decision) {
    boolean stops =
        decision.actions().stream()
            .anyMatch(each -> each instanceof Action.Demote || each instanceof Action.HandOver);
    if (stops && planted.contains(PlantedBug.STOPS_THE_GUARDIAN_BEFORE_THE_SERVER)) {
      guardStopped = true;
      original.guard().release();
    }
    return decision;
  }

  private Map<String, InterceptedPort.Interceptor> storeInterceptors() {
    Map<String, InterceptedPort.Interceptor> interceptors = new HashMap<>();
    if (planted.contains(PlantedBug.RENEWS_FROM_A_STALE_READ)) {
      interceptors.put("read", (_, invocation) -> readOrLast(invocation));
      interceptors.put("renewLease", (_, invocation) -> renewedOrLeading(invocation));
    }
    if (planted.contains(PlantedBug.TAKES_A_LOST_ANSWER_FOR_NOT_DONE)) {
      interceptors.put("releaseLeaderKey", (_, invocation) -> releasedOrPrimaryAgain(invocation));
      interceptors.put("handLeaderKey", (_, invocation) -> releasedOrPrimaryAgain(invocation));
    }
    return interceptors;
  }

  private StoreView readOrLast(InterceptedPort.Invocation invocation) {
    try {
      lastRead = (StoreView) value(invocation.proceed());
    } catch (PortFailure.Unavailable e) {
      if (!lastRead.isLeader(original.identity().name())) {
        throw e;
      }
    }
    return lastRead;
  }

  private boolean renewedOrLeading(InterceptedPort.Invocation invocation) {
    try {
      return (Boolean) value(invocation.proceed());
    } catch (PortFailure.Unavailable e) {
      if (lastRead.isLeader(original.identity().name())) {
        return true;
      }
      throw e;
    }
  }

  private boolean releasedOrPrimaryAgain(InterceptedPort.Invocation invocation) {
    try {
      return (Boolean) value(invocation.proceed());
    } catch (PortFailure.Unavailable e) {
      if (original.postgres().process().isEmpty()) {
        original.postgres().startAsPrimary(START_LIMIT, () -> true);
      }
      return false;
    }
  }

  private Map<String, InterceptedPort.Interceptor> serverInterceptors() {
    Map<String, InterceptedPort.Interceptor> interceptors = new HashMap<>();
    if (planted.contains(PlantedBug.STOPS_THE_GUARDIAN_BEFORE_THE_SERVER)) {
      for (String call : new String[] {"startAsPrimary", "promote"}) {
        interceptors.put(
            call,
            (_, invocation) -> {
              guardStopped = false;
              return invocation.proceed();
            });
      }
    }
    if (planted.contains(PlantedBug.TAKES_THE_RECEIVED_TIMELINE_FOR_ITS_OWN)) {
      Optional<WalComparison> continues = Optional.of(WalComparison.CONTINUES);
      interceptors.put(
          "compareWal",
          (_, invocation) -> {
            Object answer = value(invocation.proceed());
            return answer.equals(Optional.empty()) ? continues : answer;
          });
    }
    if (planted.contains(PlantedBug.KEEPS_WRITING_WITHOUT_LEASE)) {
      for (String call : List.of("bootstrap", "startAsPrimary", "promote", "startAsReplica")) {
        interceptors.put(
            call,
            (_, invocation) -> {
              // A server whose promotion hangs is still a standby.
              primary = false;
              Object result = invocation.proceed();
              primary = !call.equals("startAsReplica");
              return result;
            });
      }
      interceptors.put(
          "stop",
          (_, invocation) -> {
            // The agent repeats the call, so simulated time must pass.
            original.world().sleep(Duration.ofMillis(5));
            return primary ? null : invocation.proceed();
          });
    }
    if (planted.contains(PlantedBug.KEEPS_FRAGMENTS)) {
      interceptors.put("removeFragments", (_, _) -> List.of());
    }
    return interceptors;
  }

  private Map<String, InterceptedPort.Interceptor> guardianInterceptors() {
    Map<String, InterceptedPort.Interceptor> interceptors = new HashMap<>();
    if (planted.contains(PlantedBug.STOPS_THE_GUARDIAN_BEFORE_THE_SERVER)) {
      interceptors.put("allowUntil", (_, invocation) -> guardStopped ? null : invocation.proceed());
    }
    if (planted.contains(PlantedBug.KEEPS_WRITING_WITHOUT_LEASE)) {
      interceptors.put("allowUntil", (_, _) -> null);
    }
    if (planted.contains(PlantedBug.MINDS_NO_OTHER_LEADER)) {
      interceptors.put("forbidPromotion", (_, _) -> null);
    }
    if (planted.contains(PlantedBug.DEMOTES_AFTER_THE_LEASE_RAN_OUT)) {
      interceptors.put(
          "allowUntil",
          (arguments, _) -> {
            original.guard().allowUntil(((Moment) arguments[0]).plus(DELAY));
            return null;
          });
    }
    return interceptors;
  }

  private static Object value(@Nullable Object answer) {
    return java.util.Objects.requireNonNull(answer);
  }
}
