package dev.ordeal.language;

import dev.ordeal.checks.BackupRestores;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.fault.FaultType.End;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The syntax of the verbs of scenario steps, except {@code expect}, which has a time limit of its
 * own.
 */
final class ActionSyntax {
  private static final Field<Target> OPTIONAL_TO =
      Field.optional("to", TargetSyntax.TARGET, "The candidate (default: chosen by the agents).");
  private static final Field<Target> TO =
      Field.required("to", TargetSyntax.TARGET, "The candidate.");
  private static final Field<Target> ON =
      Field.required("on", TargetSyntax.TARGET, "The nodes, one after the other.");
  private static final Field<AgentPlan.Kind> AGENT =
      Field.required("by", Scalars.oneOf("an agent", AgentPlan.Kind.OWN), "The new agent.");
  private static final Shape<StepAction.Switchover> SWITCHOVER =
      Form.of("`switchover`", OPTIONAL_TO)
          .partly()
          .map(values -> new StepAction.Switchover(values.get(OPTIONAL_TO)));
  private static final Field<String> IMAGE =
      Field.optional(
          "image",
          Scalars.TEXT,
          "An image that is derived from the nodes' own. Default: the same.");
  private static final Field<String> PATRONI =
      Field.optional(
          "patroni",
          Scalars.TEXT.that(
              text -> text.matches("\\d+\\.\\d+\\.\\d+"),
              "expected a release of Patroni",
              "use a value such as 4.1.5"),
          "The release of Patroni that the new image has.");
  private static final Field<Duration> IN =
      Field.required("in", Scalars.DURATION, "The time until it is due.");
  private static final Field<StepAction.Switchover> LATER_SWITCHOVER =
      Field.required("switchover", SWITCHOVER, "The switchover.");
  private static final Field<Target> LATER_RESTART =
      Field.required("restart-server", TargetSyntax.TARGET, "The nodes to restart.");
  private static final Field<Sensor> SENSOR =
      Field.required("sensor", Scalars.oneOf("a sensor", Sensor.class), "The sensor.");
  private static final Field<String> SENSOR_TARGET =
      Field.optional("target", Scalars.TEXT, "The member that it observes (default: all members).");

  private static final Form SENSOR_OFF = Form.of("a sensor to switch off", SENSOR, SENSOR_TARGET);

  /** A sensor to switch off, with the position of its target. */
  static final Shape<Located<Scenario.DisabledSensor>> LOCATED_SENSOR_OFF =
      SENSOR_OFF.map(values -> new Located<>(values.positionOf(SENSOR_TARGET), sensorOff(values)));

  /** The faults of members and processes, which some of the healing verbs are for. */
  private static final Set<FaultType> OF_MEMBERS =
      EnumSet.range(FaultType.POWER_OFF, FaultType.PAUSE);

  private static final List<Field<StepAction>> HEALING =
      List.of(
          verb("start", heal(End.START), "Starts what was stopped, killed or powered off."),
          verb("resume", heal(End.RESUME), "Resumes what was paused."),
          verb("heal", healing(), "Heals all faults of the target, or `everything`."));

  private static final List<Field<StepAction>> OTHERS =
      List.of(
          verb("switchover", SWITCHOVER, "Performs a switchover from the leader to a replica."),
          verb(
              "failover",
              Form.of("`failover`", TO)
                  .partly()
                  .map(values -> new StepAction.Failover(values.need(TO))),
              "Performs a manual failover to the candidate."),
          verb(
              "reconfigure",
              Shapes.mapOf("the agents' configuration", Shapes.ANYTHING)
                  .map((SortedMap<String, String> keys) -> new StepAction.Reconfigure(keys)),
              "Changes the dynamic configuration."),
          verb(
              "restart-server",
              TargetSyntax.TARGET.map(StepAction.RestartServer::new),
              "Restarts PostgreSQL through the agent, as `patronictl restart`."),
          verb(
              "rolling-restart",
              Form.of("`rolling-restart`").map(_ -> new StepAction.RollingRestart()),
              "Restarts all members one after the other, the replicas first."),
          verb(
              "rolling-update",
              Form.of("`rolling-update`", IMAGE, PATRONI)
                  .that(
                      values -> !values.has(IMAGE) || !values.has(PATRONI),
                      "`image` and `patroni` exclude each other",
                      "remove one")
                  .map(values ->
                      new StepAction.RollingUpdate(values.get(IMAGE), values.get(PATRONI))),
              "Gives all nodes a new container one after the other, the replicas first."),
          verb(
              "backup",
              Form.of("`backup`").map(_ -> new StepAction.TakeBackup()),
              "Takes a full backup of the primary."),
          verb(
              "restore-point",
              Scalars.TEXT
                  .that(
                      name -> name.matches("[\\w-]{1,40}") && !name.equals(BackupRestores.LATEST),
                      "invalid name for a restore point",
                      "use up to 40 letters, digits and hyphens, such as before-the-drop, but not"
                          + " latest")
                  .map(StepAction.RestorePoint::new),
              "Names the present moment, to which `backup-restores` can restore."),
          verb(
              "schedule",
              schedule(),
              "Schedules a switchover or a restart, as `patronictl` does with `--scheduled`."),
          verb(
              "reinitialize",
              TargetSyntax.TARGET.map(StepAction.Reinitialize::new),
              "Reinitializes a replica, as `patronictl reinit`."),
          verb(
              "replace-agent",
              Form.of("`replace-agent`", ON, AGENT)
                  .partly()
                  .map(values -> new StepAction.ReplaceAgent(values.need(ON), values.need(AGENT))),
              "Replaces the agent of a node and keeps its data, as in a migration."),
          verb(
              "maintenance",
              Scalars.SWITCH.map(StepAction.Maintenance::new),
              "Switches maintenance mode on or off, as `patronictl pause` and `resume`."),
          verb(
              "remember",
              Shapes.mapOf("names for targets", TargetSyntax.TARGET)
                  .that(
                      names ->
                          !names.isEmpty()
                              && names.keySet().stream()
                                  .allMatch(name -> name.matches(TargetSyntax.NAME)),
                      "expected names of lower-case letters, digits and _",
                      "use a value such as { old: leader }")
                  .map((SortedMap<String, Target> names) -> new StepAction.Remember(names)),
              "Names the members that match a target now; later steps write `$NAME`."),
          verb(
              "blind",
              SENSOR_OFF.map(values -> new StepAction.DisableSensor(sensorOff(values))),
              "Switches a sensor off."));

  /** All verbs, in the order of the reference. */
  static final List<Field<StepAction>> VERBS =
      Stream.of(
              OF_MEMBERS.stream().map(FaultSyntax::verb),
              HEALING.stream(),
              Stream.of(FaultType.values())
                  .filter(type -> !OF_MEMBERS.contains(type))
                  .map(FaultSyntax::verb),
              OTHERS.stream())
          .flatMap(verbs -> verbs)
          .toList();

  private ActionSyntax() {}

  private static Scenario.DisabledSensor sensorOff(Values values) {
    return new Scenario.DisabledSensor(values.need(SENSOR), values.get(SENSOR_TARGET, "any"));
  }

  private static Field<StepAction> verb(
      String name, Shape<? extends StepAction> shape, String about) {
    return Field.optional(name, shape.map(action -> action), about);
  }

  private static Shape<StepAction> schedule() {
    return Shapes.either(
        node ->
            node instanceof LocatedNode.Mapping keys
                && keys.entry(LATER_RESTART.name()).isPresent(),
        Form.of("`schedule`", LATER_RESTART, IN)
            .map(values ->
                new StepAction.Schedule(
                    new StepAction.RestartServer(values.need(LATER_RESTART)), values.need(IN))),
        Form.of("`schedule`", LATER_SWITCHOVER, IN)
            .map(
                values -> new StepAction.Schedule(values.need(LATER_SWITCHOVER), values.need(IN))));
  }

  private static Shape<StepAction> heal(End by) {
    return TargetSyntax.TARGET.map(target -> new StepAction.Heal(by, target));
  }

  private static Shape<StepAction> healing() {
    return Shapes.either(
        node -> node instanceof LocatedNode.Scalar scalar && scalar.text().equals("everything"),
        Scalars.TEXT.map(_ -> new StepAction.HealEverything()),
        heal(End.HEAL));
  }
}
