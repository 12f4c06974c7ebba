package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.EnvironmentForm.AGENT;
import static dev.ordeal.environment.plan.EnvironmentForm.STORE;
import static dev.ordeal.environment.plan.EnvironmentForm.TTL;
import static dev.ordeal.environment.plan.EnvironmentReader.place;
import static dev.ordeal.environment.plan.StoreForm.*;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * Checks the store of an environment that Ordeal builds itself, and whether it suits the agents.
 */
record StoreRules(EnvironmentPlan plan, Values file, Problems problems) {
  /** etcd does not start with an election timeout of fewer heartbeats. */
  private static final int LEAST_HEARTBEATS = 5;

  void check() {
    checkMembers();
    // With an invalid kind, the keys would be checked against the default kind.
    if (!EnvironmentRules.isReadable(file, STORE, KIND)) {
      return;
    }
    file.get(STORE).ifPresent(this::checkKeysOfOtherKinds);
    switch (plan.store().timers()) {
      case StoreTimers.Etcd timers -> checkElectionTimeout(timers);
      case StoreTimers.ZooKeeper timers -> checkSessionTimeouts(timers);
      case StoreTimers.Consul timers -> checkSessionTtl(timers);
    }
  }

  private void checkMembers() {
    int members = plan.store().members().size();
    if (members == 0) {
      problems.add(
          place(file, STORE, MEMBERS), "the store needs at least one member", "use an odd number");
    } else if (members % 2 == 0) {
      problems.note(members + " store members survive no more failures than " + (members - 1));
    }
  }

  private void checkKeysOfOtherKinds(Values store) {
    StoreKind kind = plan.store().kind();
    for (StoreKind other : StoreKind.values()) {
      for (Field<?> key : timers(other)) {
        if (other != kind && store.has(key)) {
          problems.add(
              store.keyOf(key),
              "`%s` is a setting of %s, but the store is %s"
                  .formatted(key.name(), other.title(), kind.title()),
              timers(kind).stream()
                  .map(Field::name)
                  .collect(
                      Collectors.joining(
                          ", ", "remove it; the settings of " + kind.title() + " are ", "")));
        }
      }
    }
  }

  private void checkElectionTimeout(StoreTimers.Etcd timers) {
    Duration least = timers.heartbeatInterval().multipliedBy(LEAST_HEARTBEATS);
    if (timers.electionTimeout().compareTo(least) < 0) {
      problems.add(
          placeOfEither(ELECTION_TIMEOUT, HEARTBEAT),
          "the election timeout of the store is shorter than five heartbeats",
          "use at least " + Quantity.text(least));
    }
  }

  private void checkSessionTimeouts(StoreTimers.ZooKeeper timers) {
    Duration least = timers.minSessionTimeout();
    Duration most = timers.maxSessionTimeout();
    if (least.compareTo(most) > 0) {
      problems.add(
          placeOfEither(MAX_SESSION_TIMEOUT, MIN_SESSION_TIMEOUT),
          "max-session-timeout is shorter than min-session-timeout",
          "use a max-session-timeout of at least " + Quantity.text(least));
    } else if (ttl().compareTo(most) > 0) {
      noteSession("shortens", most, MAX_SESSION_TIMEOUT);
    } else if (ttl().compareTo(least) < 0) {
      noteSession("lengthens", least, MIN_SESSION_TIMEOUT);
    }
  }

  /** Agents ask for half of their ttl, because Consul ends a session after twice its TTL. */
  private void checkSessionTtl(StoreTimers.Consul timers) {
    Duration least = timers.sessionTtlMin().multipliedBy(2);
    if (ttl().compareTo(least) >= 0) {
      return;
    }
    if (plan.agent().kinds().contains(AgentPlan.Kind.PATRONI)) {
      problems.add(
          has(SESSION_TTL_MIN) ? place(file, STORE, SESSION_TTL_MIN) : place(file, AGENT, TTL),
          "Consul refuses Patroni's sessions, because session-ttl-min is more than half of the ttl",
          "use a ttl of at least " + Quantity.text(least) + ", or lower session-ttl-min");
    } else {
      noteSession("lengthens", least, SESSION_TTL_MIN);
    }
  }

  private void noteSession(String change, Duration granted, Field<Duration> key) {
    problems.note(
        "%s %s sessions from the agents' ttl of %s to %s, because of store.%s"
            .formatted(
                plan.store().kind().title(),
                change,
                Quantity.text(ttl()),
                Quantity.text(granted),
                key.name()));
  }

  private Duration ttl() {
    return plan.agent().timeToLive();
  }

  private Position placeOfEither(Field<?> key, Field<?> otherwise) {
    return place(file, STORE, has(key) ? key : otherwise);
  }

  private boolean has(Field<?> key) {
    return file.get(STORE).filter(store -> store.has(key)).isPresent();
  }
}
