package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.names.Lsn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Which standbys may be synchronous, best first. Pure. */
final class SynchronousCandidates {
  private SynchronousCandidates() {}

  /**
   * A streaming standby and its member.
   *
   * @param position the position that a commit waits for
   * @param inKey whether the key {@code sync} contains it
   * @param named whether {@code synchronous_standby_names} contains it
   */
  record Candidate(
      Member member, Server.Standby standby, Lsn position, boolean inKey, boolean named) {}

  /**
   * All that are eligible; members that may not be promoted come last. Standbys already named come
   * before ones that are further ahead: standbys overtake each other constantly, and each change of
   * the names restarts the confirmation needed before the key is written.
   */
  static List<Candidate> of(Observation seen) {
    SyncState sync = seen.store().sync();
    Set<String> names =
        SynchronousNames.parse(seen.server().replication().synchronousNames()).set();
    List<Candidate> streaming =
        seen.store().membersBut(seen.me()).stream()
            .filter(member -> member.isRunning() && !member.tags().noSync())
            .flatMap(member ->
                standby(seen, member)
                    .map(standby ->
                        new Candidate(
                            member,
                            standby,
                            position(seen.settings(), standby),
                            sync.isStandby(member.name()),
                            names.contains(member.name())))
                    .stream())
            .toList();
    Lsn furthest = furthest(seen, streaming);
    return streaming.stream()
        .filter(candidate -> !lagsTooMuch(seen, candidate, furthest))
        .sorted(
            Comparator.comparing((Candidate candidate) -> candidate.member().tags().noFailover())
                .thenComparing(candidate -> -candidate.member().tags().syncPriority())
                .thenComparing(candidate -> !candidate.inKey())
                .thenComparing(candidate -> !candidate.named())
                .thenComparing(Candidate::position, Comparator.reverseOrder())
                .thenComparing(candidate -> candidate.member().name()))
        .toList();
  }

  private static Optional<Server.Standby> standby(Observation seen, Member member) {
    return seen.server().replication().standbys().stream()
        .filter(standby -> standby.name().equalsIgnoreCase(member.name()) && standby.isStreaming())
        .findFirst();
  }

  /**
   * By {@code synchronous_commit}: a standby that replays nothing may still have flushed all WAL.
   */
  private static Lsn position(DynamicSettings settings, Server.Standby standby) {
    return switch (settings.postgresql().parameters().getOrDefault("synchronous_commit", "on")) {
      case "remote_apply" -> standby.replayed();
      case "remote_write" -> standby.written();
      default -> standby.flushed();
    };
  }

  /**
   * With several standbys lag is measured against the best of them, so one is chosen even if all
   * lag; a single one is compared with the leader.
   */
  private static Lsn furthest(Observation seen, List<Candidate> streaming) {
    return streaming.size() > 1
        ? streaming.stream().map(Candidate::position).max(Comparator.naturalOrder()).orElseThrow()
        : seen.server().wal().position().orElse(new Lsn(0));
  }

  private static boolean lagsTooMuch(Observation seen, Candidate candidate, Lsn furthest) {
    long limit = seen.settings().synchronous().maximumLag();
    return limit > 0 && furthest.minus(candidate.position()) > limit;
  }
}
