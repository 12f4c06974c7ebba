package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Leaders;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds if the leader key passed to another node at most {@code atMost} times without a cause.
 * Causes are a fault or restart of the old leader, its server, agent or links; an operation on the
 * cluster; and faults that leave the store without an unaffected majority, where both ends of a
 * link count as affected. A cause counts until the ttl plus one loop wait after it was healed. An
 * operation that was scheduled on a leader counts as long as that node leads. Faults of replicas
 * and of a minority of the store are no cause, nor is a new certificate.
 *
 * <p>Inconclusive if the leader key was not watched, or if it cannot be read and a node may have
 * led unnoticed. Also if the ttl is unknown and only a healed fault could explain a change.
 */
public record FalseFailovers(long atMost) implements Check {
  public FalseFailovers {
    PromiseBounds.atLeast("false-failovers", atMost, 0);
  }

  @Override
  public String bound() {
    return "at most " + atMost;
  }

  /** The operations that concern the whole cluster. */
  private static final List<String> OPERATIONS =
      List.of("switchover", "failover", "maintenance", "reconfigure", "revoke-access");

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    var findings = new Findings(this, run);
    Optional<Long> graceNs = graceNs(evidence);
    int unjustified = 0;
    List<String> doubtful = new ArrayList<>();
    List<Leaders.Handover> handovers = PolledLeaders.handovers(run);
    for (Leaders.Handover handover : handovers) {
      if (isJustified(run, handover, graceNs.orElse(0L))) {
        continue;
      }
      if (graceNs.isEmpty() && isJustified(run, handover, run.endNs())) {
        doubtful.add(
            LeaderKeyHandovers.describe(handover)
                + "; it is unknown whether an earlier fault explains that, because the agents did"
                + " not report `ttl`");
      } else {
        unjustified++;
        String sentence = LeaderKeyHandovers.describe(handover) + ", and no fault explains it";
        LeaderKeyHandovers.witness(findings, handover, sentence);
        if (unjustified > atMost) {
          findings.violation(sentence);
        }
      }
    }
    if (unjustified + doubtful.size() > atMost) {
      doubtful.forEach(findings::gap);
    }
    findings.harm("false failovers", unjustified, "1");
    findings.figure("leader changes", handovers.size(), "1");
    LeaderKeyHandovers.needWatch(findings, run);
    return findings.verdict(
        "%d of %d leader changes were not caused by a fault"
            .formatted(unjustified, handovers.size()));
  }

  /** How long after its healing a fault may still cause a failover; empty if that is unknown. */
  private static Optional<Long> graceNs(Evidence evidence) {
    var timing = evidence.run().agentTiming();
    return Optional.ofNullable(timing.get("ttl"))
        .flatMap(ttl -> Optional.ofNullable(timing.get("loop_wait")).map(wait -> ttl + wait))
        .map(seconds -> Math.round(seconds * 1e9));
  }

  private static boolean isJustified(Run run, Leaders.Handover handover, long graceNs) {
    List<FaultSpan> inForce =
        run.faults().stream()
            .filter(f -> f.inForce(handover.from().toNs(), handover.to().fromNs(), graceNs))
            .filter(f -> !f.fault().equals("rotate-certificate"))
            .toList();
    List<String> members = run.evidence().run().storeMembers();
    long unaffected =
        members.stream().filter(m -> inForce.stream().noneMatch(f -> f.concerns(m))).count();
    return (!members.isEmpty() && unaffected <= members.size() / 2)
        || run.faults().stream()
            .anyMatch(f ->
                f.fault().equals("schedule")
                    && f.concerns(handover.from().node())
                    && f.askedNs() <= handover.to().fromNs()
                    && f.askedNs() >= handover.from().fromNs())
        || inForce.stream()
            .anyMatch(f -> OPERATIONS.contains(f.fault()) || f.concerns(handover.from().node()));
  }
}
