package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.DynamicValues;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.FastFailoverSetting;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Suggestion;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Semantic rules for the steps of a scenario in their environment. */
record StepRules(Optional<EnvironmentPlan> plan, EarlierFaults before, Problems problems) {
  private static final Set<Target.RoleWord> NODES =
      EnumSet.range(Target.RoleWord.LEADER, Target.RoleWord.EVERY_NODE);
  private static final Set<Target.RoleWord> ENDS_ONLY =
      EnumSet.of(Target.RoleWord.CLIENTS, Target.RoleWord.EVERYTHING_ELSE);

  private static final String A_NODE = "use a target such as leader or node1";

  /** Checks the valid steps among all steps of the file, and returns their needs. */
  static List<Need> check(
      List<Step> steps,
      List<WrittenStep> written,
      Optional<EnvironmentPlan> plan,
      Problems problems) {
    var rules = new StepRules(plan, new EarlierFaults(), problems);
    List<Need> needs = new ArrayList<>();
    for (WrittenStep each : written) {
      Optional<Step> step = each.in(steps);
      step.ifPresent(read -> needs.addAll(rules.check(read, each)));
      rules.before.add(each, step);
    }
    return needs;
  }

  /** Checks a step that follows {@code before}. */
  List<Need> check(Step step, WrittenStep written) {
    if (plan.flatMap(found -> found.kind().allowedFaults())
        .filter(allowed -> DrillSteps.refuses(step, allowed, problems))
        .isPresent()) {
      return List.of();
    }
    Targets.of(step.action()).forEach(target -> target(target, step, written));
    plan.ifPresent(found -> {
      LinkRules.check(step.action(), written, found, before, problems);
      OperationRules.check(step, written, found, problems);
    });
    switch (step.action()) {
      case StepAction.OnNodes fault when fault.type() == FaultType.POWER_OFF ->
          noProxy(
              fault.target(),
              written,
              "`power-off` only applies to PostgreSQL nodes and store members",
              "use `kill` or `cut` for a proxy");
      case StepAction.OnNodes fault ->
          nodesOnly(
              fault.target(),
              written,
              "`" + fault.type().yamlName() + "`",
              fault.type() == FaultType.SLOW_DISK
                  ? "use `member` for the disk of a store member"
                  : A_NODE);
      case StepAction.Reconfigure(var keys) -> {
        keys.forEach((key, value) -> DynamicValues.check(key, value, written.value(key), problems));
        FastFailoverSetting.noteTimeout(keys, problems);
      }
      case StepAction.RunCommand command -> {
        CommandSyntax.check(command, step, written, problems);
        if (command.type() == FaultType.SQL) {
          nodesOnly(command.target(), written, "`sql`", A_NODE);
        }
      }
      case StepAction.OnComponents fault when fault.type() == FaultType.WIPE ->
          noProxy(fault.target(), written, "a proxy has no data to lose", "use `kill`");
      case StepAction.OnComponents fault when fault.type() == FaultType.CHANGE_ADDRESS ->
          noProxy(
              fault.target(),
              written,
              "no member looks up the name of a proxy",
              "use a node or a store member");
      case StepAction.OnComponents fault when fault.type().need() == Capability.BLOCK_STORAGE ->
          noProxy(
              fault.target(),
              written,
              "a proxy has no disk",
              "use a node or store member, such as leader or dcs-leader");
      case StepAction.OnComponents fault -> {
        part(fault.part(), fault.target(), written);
        if (fault.type() == FaultType.SLOW_DISK) {
          noProxy(
              fault.target(),
              written,
              "the proxy has no disk that can be slowed",
              "use a node or store member, such as leader or dcs-leader");
        }
      }
      case StepAction.Request request ->
          Targets.of(request)
              .forEach(target ->
                  nodesOnly(target, written, "`" + written.verbs().getFirst() + "`", A_NODE));
      case StepAction.Heal heal -> heal(heal, written);
      case StepAction.Expect expect -> expectation(expect.expectation(), written);
      case StepAction.DisableSensor off ->
          plan.ifPresent(found ->
              SensorOffRule.check(off.disabledSensor(), written.value("target"), found, problems));
      default -> {}
    }
    boolean lasts =
        (step.action() instanceof StepAction.Injection fault && fault.type().lasts())
            || (step.action() instanceof StepAction.RunCommand command && command.isFault());
    if (step.lasting().isPresent() && !lasts) {
      problems.add(
          written.key("for"),
          "`for` needs a fault that can be healed",
          "remove it, or add a separate `wait` step");
    }
    String background = StepForm.BACKGROUND.name();
    if (step.inBackground() && !mayRunInBackground(step.action())) {
      problems.add(
          written.key(background),
          "`background` needs an operation that takes time",
          "use it only with switchover, failover, reconfigure, restart-server, reinitialize, sql or"
              + " exec");
    }
    return plan.map(found -> Need.of(step, written, new PossibleMembers(found, before)))
        .orElse(List.of());
  }

  /** Operations that wait for an answer. */
  private static boolean mayRunInBackground(StepAction action) {
    return switch (action) {
      case StepAction.Switchover _,
          StepAction.Failover _,
          StepAction.RestartServer _,
          StepAction.Schedule _,
          StepAction.Reinitialize _,
          StepAction.RunCommand _,
          StepAction.Reconfigure _ ->
          true;
      default -> false;
    };
  }

  private void target(Target target, Step step, WrittenStep written) {
    switch (target) {
      case Target.Named named -> known(named.name(), written);
      case Target.ByFault reference -> {
        if (!before.mayHave(List.of(reference.type()))) {
          problems.add(
              written.word(TargetSyntax.written(reference)),
              "this target refers to an earlier `"
                  + reference.type().yamlName()
                  + "` step, but there is none",
              "add such a step before this one");
        }
      }
      case Target.Remembered remembered -> {
        if (!before.mayRemember(remembered.name())) {
          problems.add(
              written.word(TargetSyntax.written(target)),
              "no earlier step remembers `" + remembered.name() + "`",
              "add a step such as `remember: { " + remembered.name() + ": leader }`");
        }
      }
      case Target.ByRole role -> role(role, step, written);
      case Target.Group group -> group.members().forEach(member -> target(member, step, written));
    }
  }

  private void known(String name, WrittenStep written) {
    plan.ifPresent(found -> {
      List<String> members = members(found);
      if (!members.contains(found.meantBy(name))) {
        problems.add(
            written.word(name),
            "there is no member `" + name + "`",
            Suggestion.nearest(name, targets(members))
                .map(near -> "did you mean `" + near + "`?")
                .orElseGet(() ->
                    "use one of " + String.join(", ", members) + ", or a role such as leader"));
      }
    });
  }

  /** The valid targets: member names first, then roles and references to faults. */
  private static List<String> targets(List<String> members) {
    List<String> targets = new ArrayList<>(members);
    targets.addAll(TargetSyntax.roles());
    targets.addAll(TargetSyntax.AFFECTED_BY.sequencedKeySet());
    return targets;
  }

  private void role(Target.ByRole target, Step step, WrittenStep written) {
    if (ENDS_ONLY.contains(target.role()) && !Targets.hasLinks(step.action())) {
      problems.add(
          written.word(TargetSyntax.written(target)),
          "`" + TargetSyntax.written(target) + "` is only valid in network faults",
          "use a member, such as leader or proxy");
    }
  }

  private void nodesOnly(Target target, WrittenStep written, String what, String meant) {
    for (Target each : Targets.flat(target)) {
      if (each instanceof Target.ByFault || each instanceof Target.Remembered) {
        String word = TargetSyntax.written(each);
        before.meantBy(each).stream()
            .filter(one -> !isNode(one))
            .findFirst()
            .ifPresent(one ->
                problems.add(
                    written.word(word),
                    what + " only applies to PostgreSQL nodes",
                    "`%s` refers to %s here".formatted(word, TargetSyntax.written(one))));
      } else if (!isNode(each)) {
        problems.add(
            written.word(TargetSyntax.written(each)),
            what + " only applies to PostgreSQL nodes",
            meant);
      }
    }
  }

  /** Whether the target is a node; also true if that is unknown, or if another rule reports it. */
  private boolean isNode(Target target) {
    return switch (target) {
      case Target.ByRole role -> NODES.contains(role.role());
      case Target.Named named ->
          plan.map(found ->
                  found.nodes().contains(new NodeName(named.name()))
                      || !members(found).contains(found.meantBy(named.name())))
              .orElse(true);
      case Target.ByFault _, Target.Remembered _, Target.Group _ -> true;
    };
  }

  private void part(StepAction.Part part, Target target, WrittenStep written) {
    if (part != StepAction.Part.WHOLE) {
      String word = part == StepAction.Part.BACKEND ? "backend-of" : Scalars.word(part);
      nodesOnly(target, written, "`" + word + "`", A_NODE);
    }
  }

  private void noProxy(Target target, WrittenStep written, String problem, String meant) {
    for (Target each : Targets.flat(target)) {
      if (before.meantBy(each).stream().anyMatch(this::isProxy)) {
        problems.add(written.word(TargetSyntax.written(each)), problem, meant);
      }
    }
  }

  private boolean isProxy(Target target) {
    return switch (target) {
      case Target.ByRole role -> role.role() == Target.RoleWord.PROXY;
      case Target.Named named ->
          plan.stream()
              .flatMap(found -> found.routeMembers().stream())
              .anyMatch(proxy -> proxy.value().equals(named.name()));
      case Target.ByFault _, Target.Remembered _, Target.Group _ -> false;
    };
  }

  private void heal(StepAction.Heal heal, WrittenStep written) {
    List<FaultType> faults =
        Stream.of(FaultType.values())
            .filter(type -> type.endsBy(heal.by()) && !type.endsBy(FaultType.End.AGENTS))
            .toList();
    if (before.mayHave(faults)) {
      return;
    }
    Position place = written.key(heal.verb());
    if (heal.by() == FaultType.End.HEAL) {
      problems.add(
          place,
          "there is nothing to heal before this step",
          "add a fault before it, or remove the step");
    } else {
      problems.add(
          place,
          "no member was "
              + (heal.by() == FaultType.End.START ? "stopped" : "paused")
              + " before this step",
          "add an earlier step with "
              + faults.stream().map(FaultType::yamlName).collect(Collectors.joining(" or ")));
    }
  }

  private void expectation(StepAction.Expectation expectation, WrittenStep written) {
    if (expectation instanceof StepAction.Expectation.Streaming streaming) {
      plan.filter(found -> streaming.replicas() >= found.nodes().size())
          .ifPresent(found ->
              problems.add(
                  written.value("streaming"),
                  "the environment has only " + (found.nodes().size() - 1) + " replicas",
                  "expect at most " + (found.nodes().size() - 1)));
    }
  }

  private static List<String> members(EnvironmentPlan plan) {
    return plan.members().stream().map(NodeName::value).toList();
  }
}
