package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.StoreKind;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/**
 * A kind of random schedule with repeated faults on one member of the store, disconnected clients
 * and switchovers. Since the store always keeps a majority, the leader changes only by switchovers,
 * and no acknowledged write is lost, synchronous or not.
 *
 * @param limitsOutage whether a schedule without switchovers also promises that writes go on
 */
record StoreMemberFaults(boolean limitsOutage) implements ScheduleKind {
  private static final List<FaultKind> MEMBER_FAULTS =
      List.of(
          FaultKind.KILL_MEMBER,
          FaultKind.PAUSE_MEMBER,
          FaultKind.RESTART_MEMBER,
          FaultKind.CUT_NODE_FROM_MEMBER,
          FaultKind.CUT_MEMBER_FROM_MEMBERS,
          FaultKind.CUT_MEMBER_OFF);
  private static final List<FaultKind> OTHER_KINDS =
      List.of(FaultKind.SWITCHOVER, FaultKind.SWITCHOVER, FaultKind.RESET_CLIENTS);
  private static final int MOST_STEPS = 6;

  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    RandomSteps stepsOnOneMember = randomSteps.withOneMember();
    List<FaultKind> memberFaults = memberFaults(randomSteps.plan().store().kind());
    int count = randomSteps.between(1, MOST_STEPS);
    List<DraftStep> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      FaultKind kind =
          i == 0 || randomSteps.random().nextBoolean()
              ? randomSteps.pick(memberFaults)
              : randomSteps.pick(OTHER_KINDS);
      steps.add(kind.generate(stepsOnOneMember));
    }
    steps.add(randomSteps.finalWait());
    return steps;
  }

  /**
   * A client agent waits for its server while gossip reaches that server through others, so one
   * silent link can cost a node its lease.
   */
  private static List<FaultKind> memberFaults(StoreKind store) {
    return MEMBER_FAULTS.stream()
        .filter(kind -> store.clientAgent().isEmpty() || kind != FaultKind.CUT_NODE_FROM_MEMBER)
        .toList();
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    long switchovers = steps.stream().filter(step -> step.verb().equals("switchover")).count();
    SequencedMap<String, Object> promises =
        group(
            "leader-changes",
            group("at-most", Math.toIntExact(switchovers)),
            "acknowledged-writes-lost",
            group("exactly", 0));
    if (limitsOutage && switchovers == 0) {
      promises.put("writes-out", group("at-most", "1s"));
    }
    return promises;
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }
}
