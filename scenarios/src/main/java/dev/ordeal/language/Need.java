package dev.ordeal.language;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.ReadsDistributed;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Capabilities;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.language.StepAction.Expectation.LeaderIs;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A capability that a step, target or promise of a scenario requires of the environment, with its
 * place in the file.
 *
 * @param word blank for the scenario as a whole
 * @param node the node whose agent has to offer it; blank for any
 */
public record Need(Position place, String word, Capability capability, String node) {
  Need(Position place, String word, Capability capability) {
    this(place, word, capability, "");
  }

  /** Those of {@code needs}, of the workload and of the promises. */
  static List<Need> of(Values file) {
    List<Need> needs = new ArrayList<>();
    for (var declared : file.get(ScenarioForm.NEEDS, List.of())) {
      needs.add(new Need(declared.position(), "", declared.value()));
    }
    file.get(ScenarioForm.WORKLOAD)
        .ifPresent(load -> {
          add(needs, load, ScenarioForm.BACKGROUND, Capability.DATA);
          add(needs, load, ScenarioForm.READS, Capability.READ_PORT);
          add(needs, load, ScenarioForm.LONG_SESSIONS, Capability.SPARE_CONNECTIONS);
          add(needs, load, ScenarioForm.IDLE_CLIENTS, Capability.REAL_PROGRAMS);
          add(needs, load, ScenarioForm.APPLICATION, Capability.REAL_PROGRAMS);
          load.get(ScenarioForm.CONSUMER)
              .filter(ConsumerPlan::createsFailoverSlot)
              .ifPresent(_ ->
                  needs.add(
                      new Need(
                          load.keyOf(ScenarioForm.CONSUMER),
                          "failover",
                          Capability.OWN_CONTAINERS)));
          load.get(ScenarioForm.APPLICATION)
              .flatMap(WorkloadPlan.ApplicationLoad::http)
              .filter(http -> http.container() instanceof HttpApplication.Service)
              .map(_ -> load.keyOf(ScenarioForm.APPLICATION))
              .ifPresent(
                  place -> needs.add(new Need(place, "service", Capability.COMPOSE_PROJECT)));
        });
    file.get(AlertsForm.ALERTS)
        .ifPresent(source ->
            needs.add(
                source instanceof AlertSource.Started
                    ? new Need(file.keyOf(AlertsForm.ALERTS), "rules", Capability.OWN_CONTAINERS)
                    : new Need(
                        file.keyOf(AlertsForm.ALERTS), "prometheus", Capability.RUNNING_CLUSTER)));
    file.get(ScenarioForm.PROMISES)
        .ifPresent(promises -> {
          for (Field<Check> key : ScenarioForm.EACH_PROMISE) {
            ofPromise(key.name()).forEach(capability -> add(needs, promises, key, capability));
            if (promises.get(key).orElse(null) instanceof ReadsDistributed(var by)
                && by == ReadsDistributed.Algorithm.SOURCE) {
              needs.add(new Need(promises.keyOf(key), "by: source", Capability.PROXY_PROTOCOL));
            }
          }
        });
    return needs;
  }

  /** Those of a step, its targets, and the part of them on which it acts. */
  static List<Need> of(Step step, WrittenStep written, PossibleMembers members) {
    List<Need> needs = new ArrayList<>();
    StepAction action = step.action();
    written.verbs().forEach(verb -> needs.add(new Need(step.position(), verb, of(action))));
    if (action instanceof StepAction.Switchover
        || action instanceof StepAction.Failover
        || (action instanceof StepAction.Expect(LeaderIs leader, _, _)
            && leader.holder() == StepAction.Expectation.Holder.ANOTHER_NODE)) {
      needs.add(new Need(step.position(), written.verbs().getFirst(), Capability.REPLICA));
    }
    if (action instanceof StepAction.Reconfigure) {
      ConfiguredSetting.of(action)
          .filter(setting -> setting.isLocal(members.plan()))
          .forEach(setting ->
              needs.add(new Need(step.position(), setting.path(), Capability.NO_LOCAL_OVERRIDE)));
    }
    for (Target target : Targets.flat(new Target.Group(Targets.of(action)))) {
      String word = TargetSyntax.written(target);
      if (target instanceof Target.ByRole(var role) && !members.before().mayHaveEnabled(of(role))) {
        // As one of several ends of links, all members of the store may be none.
        boolean mayBeEmpty =
            role == Target.RoleWord.EVERY_DCS_MEMBER
                && Targets.hasLinks(action)
                && Targets.of(action).stream().noneMatch(end -> members.of(end).isEmpty());
        needs.add(
            new Need(
                written.word(word), word, mayBeEmpty ? Capability.NO_OUTSIDE_STORE : of(role)));
      }
      if (action instanceof StepAction.OnComponents fault) {
        if (fault.type() == FaultType.WIPE
            && members.plan().store().members().stream()
                .anyMatch(member -> members.of(target).contains(member.value()))) {
          needs.add(new Need(step.position(), "wipe: " + word, Capability.STORE_DATA));
        }
        String part = Scalars.word(fault.part());
        switch (fault.part()) {
          case GUARDIAN ->
              needs.add(
                  new Need(
                      written.key(part),
                      part,
                      Capability.REFERENCE_AGENT,
                      target instanceof Target.Named ? word : ""));
          case POOLER -> needs.add(new Need(written.key(part), part, Capability.NODE_POOLERS));
          case CONSUL_AGENT ->
              needs.add(new Need(written.key(part), part, Capability.CONSUL_AGENTS));
          default -> {}
        }
      }
    }
    return needs;
  }

  static Capability of(StepAction action) {
    return switch (action) {
      case StepAction.Injection fault -> fault.type().need();
      case StepAction.RunCommand command -> command.type().need();
      case StepAction.Switchover _ -> Capability.SWITCHOVER;
      case StepAction.RollingRestart _ -> Capability.ROLLING_RESTART;
      case StepAction.RollingUpdate _ -> Capability.OWN_CONTAINERS;
      case StepAction.TakeBackup _ -> Capability.BACKUPS;
      case StepAction.RestorePoint _ -> Capability.RESTORE;
      case StepAction.ReplaceAgent _ -> Capability.BOTH_AGENTS;
      case StepAction.Failover _,
          StepAction.Reconfigure _,
          StepAction.RestartServer _,
          StepAction.Schedule _,
          StepAction.Reinitialize _,
          StepAction.Maintenance _ ->
          Capability.REST_API;
      case StepAction.Heal _, StepAction.HealEverything _, StepAction.Wait _ -> Capability.SERVERS;
      case StepAction.Expect _, StepAction.Remember _, StepAction.DisableSensor _ ->
          Capability.SERVERS;
    };
  }

  static Capability of(Target.RoleWord role) {
    return switch (role) {
      case LEADER, FIRST_LEADER, EVERY_NODE -> Capability.SERVERS;
      case ANY_REPLICA, ANOTHER_REPLICA, EVERY_REPLICA, ASYNCHRONOUS_STANDBY -> Capability.REPLICA;
      case SYNCHRONOUS_STANDBY -> Capability.SYNCHRONOUS_MODE;
      case DCS_LEADER, DCS_MAJORITY, EVERY_DCS_MEMBER -> Capability.STORE;
      case DCS_FOLLOWER, DCS_MINORITY -> Capability.REPLICATED_STORE;
      case PROXY -> Capability.PROXY;
      case ADDRESS_HOLDER -> Capability.VIRTUAL_ADDRESS;
      case CLIENTS, EVERYTHING_ELSE -> Capability.NETWORK_CONTROL;
    };
  }

  /** Empty for a user's own check. */
  static List<Capability> ofPromise(String name) {
    return Promises.named(name).map(type -> type.needs().capabilities()).orElse(List.of());
  }

  private static void add(List<Need> needs, Values group, Field<?> key, Capability capability) {
    group.get(key).ifPresent(_ -> needs.add(new Need(group.keyOf(key), key.name(), capability)));
  }

  /** Empty if it is met. */
  Optional<Problem> lackIn(EnvironmentPlan plan, Capabilities kind) {
    if (kind.offers(capability, plan)
        && (node.isEmpty()
            || plan.agent().kindOf(new NodeName(node)) == AgentPlan.Kind.REFERENCE)) {
      return Optional.empty();
    }
    String subject = word.isEmpty() ? "this scenario" : "`" + word + "`";
    String need = subject + " needs " + capability.text() + (node.isEmpty() ? "" : " on " + node);
    return Optional.of(
        kind.supports(capability) || !Capabilities.BUILT.supports(capability)
            ? new Problem(place, need, capability.hint())
            : kind.refusal(place, word.isEmpty() ? need + ", which" : subject));
  }
}
