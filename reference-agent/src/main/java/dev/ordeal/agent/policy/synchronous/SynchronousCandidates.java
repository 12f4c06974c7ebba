package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.names.Lsn;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
    Set<String> names = SynchronousPlanner.present(seen).names();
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

  /** The standbys that commits should wait for. */
  static List<Member> chosen(Observation seen) {
    return choose(seen.settings(), of(seen).stream().map(Candidate::member).toList());
  }

  /**
   * As many as a commit needs, and in quorum mode all others that may be promoted. One that may not
   * could be the only one with a commit, and its vote would then block every election.
   *
   * @param eligible best first
   */
  static List<Member> choose(DynamicSettings settings, List<Member> eligible) {
    long promotable = eligible.stream().filter(member -> !member.tags().noFailover()).count();
    long needed = Math.max(1, settings.synchronous().nodeCount());
    return eligible.stream()
        .limit(settings.isQuorum() ? Math.max(needed, promotable) : needed)
        .toList();
  }

  /**
   * Standbys that have everything committed before commits began to wait for them: they have
   * flushed the WAL position at which the names had taken effect.
   */
  static Set<String> confirmed(Observation seen) {
    Optional<Lsn> needed = seen.server().replication().namesEffectiveAt();
    return of(seen).stream()
        .filter(candidate -> List.of("sync", "quorum").contains(candidate.standby().syncState()))
        .filter(candidate ->
            needed.filter(at -> candidate.standby().flushed().compareTo(at) >= 0).isPresent())
        .map(candidate -> candidate.member().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The client with the plain name of a member that marks its name is another program. */
  static Optional<Server.Standby> standby(Observation seen, Member member) {
    String name = StandbyName.of(member);
    return seen.server().replication().standbys().stream()
        .filter(standby -> standby.name().equalsIgnoreCase(name) && standby.isStreaming())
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
