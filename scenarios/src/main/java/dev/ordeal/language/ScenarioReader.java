package dev.ordeal.language;

import static dev.ordeal.language.ScenarioForm.*;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.ReadsMisrouted;
import dev.ordeal.environment.configuration.MistakenFile;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads scenario files: parses them to located nodes and records, and then checks their meaning.
 */
public final class ScenarioReader {
  private ScenarioReader() {}

  /**
   * The scenario in {@code file}; empty if it has any problem.
   *
   * @param problems receives all problems, including an unreadable file
   */
  public static Optional<Scenario> read(Path file, Problems problems) {
    var library = EnvironmentLibrary.besideFile(file);
    return TextFile.read(file, problems)
        .flatMap(text -> read(file.toString(), text, library, problems));
  }

  /**
   * The scenario in {@code file} on another environment than its own, to which all its rules are
   * applied; empty if it has any problem.
   *
   * @param environment the name of an environment, or the absolute path of its file
   */
  public static Optional<Scenario> read(Path file, Located<String> environment, Problems problems) {
    var library = EnvironmentLibrary.besideFile(file);
    return TextFile.read(file, problems)
        .flatMap(text ->
            LocatedYaml.read(file.toString(), text, problems)
                .flatMap(root ->
                    read(
                            EnvironmentReader.declaresOne(root) ? root : on(environment, root),
                            text,
                            library,
                            problems)
                        .filter(scenario -> suits(scenario.plan(), root, library, problems))));
  }

  /** Without {@code needs}, a user's cluster needs the modes of the scenario's own environment. */
  private static boolean suits(
      EnvironmentPlan plan, LocatedNode root, EnvironmentLibrary library, Problems problems) {
    Optional<LocatedNode> own = root.at(ENVIRONMENT.name());
    if (own.isEmpty() || root.at("needs").isPresent() || plan.offers(Capability.MANAGED_SETTINGS)) {
      return true;
    }
    List<Need> implied =
        plan(own.get(), library, new Problems()).stream()
            .flatMap(found -> ScenarioForm.PRECONDITIONS.stream().filter(found::offers))
            .map(capability -> new Need(own.get().position(), "", capability))
            .toList();
    return Applicability.of(root.position(), implied, plan).permits(problems);
  }

  /** The file of a scenario or an objective with this environment instead of its own. */
  public static LocatedNode on(Located<String> environment, LocatedNode file) {
    if (!(file instanceof LocatedNode.Mapping mapping)) {
      return file;
    }
    List<LocatedNode.Entry> entries = new ArrayList<>(mapping.entries());
    entries.removeIf(entry -> entry.key().text().equals(ENVIRONMENT.name()));
    Position position = environment.position();
    entries.add(
        new LocatedNode.Entry(
            new LocatedNode.Scalar(position, ENVIRONMENT.name(), false),
            new LocatedNode.Scalar(position, environment.value(), true)));
    return new LocatedNode.Mapping(mapping.position(), entries);
  }

  /**
   * The scenario in {@code text}; empty if it has any problem.
   *
   * @param file the file name in problems
   */
  public static Optional<Scenario> read(
      String file, String text, EnvironmentLibrary library, Problems problems) {
    int before = problems.size();
    return LocatedYaml.read(file, text, problems)
        .flatMap(root -> read(root, text, library, problems))
        .filter(_ -> problems.size() == before);
  }

  /**
   * The scenario that {@code root} declares; empty if it has any problem. Some of its nodes may be
   * from another file, which replaces the environment or the promises.
   *
   * @param text the unchanged text of the scenario's own file
   */
  public static Optional<Scenario> read(
      LocatedNode root, String text, EnvironmentLibrary library, Problems problems) {
    int before = problems.size();
    if (MistakenFile.report(root, problems)) {
      return Optional.empty();
    }
    if (EnvironmentReader.declaresOne(root)) {
      return problems.none(
          root.position(),
          "this is an environment, not a scenario",
          "use a scenario file that names it under `environment`");
    }
    Optional<Values> values = FILE.readPartly(root, problems);
    if (values.isEmpty()) {
      return Optional.empty();
    }
    Optional<EnvironmentPlan> plan =
        values.get().get(ENVIRONMENT).flatMap(node -> plan(node, library, problems));
    List<Need> needs = ScenarioRules.check(values.get(), plan, problems);
    plan.ifPresent(found -> Applicability.of(root.position(), needs, found).permits(problems));
    return problems.size() == before
        ? plan.map(found -> scenario(text, values.get(), found, needs))
        : Optional.empty();
  }

  /** The checks of a mapping of promises, whatever workload and environment they need. */
  public static Optional<List<Check>> readPromises(
      LocatedNode node, boolean readsIncludePrimary, Problems problems) {
    return PROMISES
        .shape()
        .read(node, problems)
        .map(values -> checks(values, Set.of(), readsIncludePrimary));
  }

  /** The JSON Schema of a scenario file. */
  public static SequencedMap<String, Object> schema() {
    SequencedMap<String, Object> schema = FILE.schema();
    schema.put("$defs", TargetSyntax.TARGET.definition());
    return schema;
  }

  private static Optional<EnvironmentPlan> plan(
      LocatedNode node, EnvironmentLibrary library, Problems problems) {
    if (node instanceof LocatedNode.Scalar name) {
      return library.find(name.text(), name.position(), problems);
    }
    Optional<EnvironmentPlan> found =
        EnvironmentReader.basedOn(node)
            .flatMap(base -> library.find(base.value(), base.position(), problems));
    if (found.isEmpty()) {
      EnvironmentReader.check(node, problems);
    }
    return found.flatMap(plan -> EnvironmentReader.changed(plan, node, problems));
  }

  private static String basedOn(LocatedNode node) {
    return node instanceof LocatedNode.Scalar name
        ? name.text()
        : EnvironmentReader.basedOn(node).orElseThrow().value();
  }

  private static Scenario scenario(
      String text, Values values, EnvironmentPlan plan, List<Need> needs) {
    List<Step> steps = values.need(STEPS);
    boolean skews =
        steps.stream()
            .anyMatch(step ->
                step.action() instanceof StepAction.Injection fault
                    && fault.type() == FaultType.SKEW);
    Set<AgentPlan.Kind> later =
        steps.stream()
            .map(Step::action)
            .filter(StepAction.ReplaceAgent.class::isInstance)
            .map(action -> ((StepAction.ReplaceAgent) action).by())
            .collect(Collectors.toSet());
    EnvironmentPlan needed = plan.withAgentsReplaceableBy(later);
    WorkloadPlan workload = workload(values.need(WORKLOAD), plan.takesReads());
    List<Check> own = promises(values.need(PROMISES), plan, needs);
    SortedMap<String, Expected> expected = expected(values.get(EXPECTED, new TreeMap<>()));
    List<String> named =
        expected.values().stream()
            .flatMap(each -> Stream.of(each.breaks(), each.inconclusive()))
            .flatMap(List::stream)
            .toList();
    List<Check> defaults =
        DefaultPromises.of(
            plan, workload, steps, values.get(ScenarioForm.ALLOW, List.of()), own, named);
    return new Scenario(
        values.position(),
        text,
        values.mapping(),
        values.need(SCENARIO),
        values.get(ABOUT, ""),
        values.get(INCIDENT),
        basedOn(values.need(ENVIRONMENT)),
        skews ? needed.withSkewableClocks() : needed,
        workload,
        values.get(AlertsForm.ALERTS),
        values.get(WARM_UP, Duration.ofSeconds(3)),
        values.get(OFFSET, true) ? plan.agent().loopWait() : Duration.ZERO,
        values.get(SETTLE, Duration.ofSeconds(60)),
        values.get(MISSING_TARGET, false),
        values.get(SENSORS_OFF, List.of()).stream().map(Located::value).toList(),
        steps,
        Stream.concat(own.stream(), defaults.stream()).toList(),
        expected,
        values.get(ScenarioForm.FIRST_LEADER).map(name -> new NodeName(plan.meantBy(name))),
        needs,
        defaults.stream().map(Check::promise).toList());
  }

  private static WorkloadPlan workload(Values values, boolean takesReads) {
    return new WorkloadPlan(
        values.get(WRITES, 0.0),
        values.get(WRITERS, 4),
        takesReads ? values.get(READS, 0.0) : 0,
        values.get(READERS, 4),
        values.get(REGISTERS, 0.0),
        values.get(REGISTER_KEYS, 5),
        values.get(LONG_SESSIONS, 0),
        values.get(STATEMENT_LIMIT, Duration.ofSeconds(2)),
        values.get(RECONNECT, WorkloadPlan.Reconnect.ONE_BY_ONE),
        values.get(BESIDE_NODES, false),
        values
            .get(ScenarioForm.IDLE_CLIENTS)
            .map(count ->
                new WorkloadPlan.IdleClients(
                    count,
                    values.get(ScenarioForm.IDLE_INTERVAL, ScenarioForm.USUAL_IDLE_INTERVAL),
                    values.get(
                        ScenarioForm.IDLE_LOGIN_LIMIT,
                        WorkloadPlan.IdleClients.USUAL_LOGIN_LIMIT))),
        values.get(ScenarioForm.APPLICATION),
        values.get(ScenarioForm.BACKGROUND, List.of()),
        values.get(ScenarioForm.CONSUMER),
        values.get(ScenarioForm.QUEUE_LIMIT, WorkloadPlan.USUAL_QUEUE_LIMIT));
  }

  private static List<Check> promises(Values values, EnvironmentPlan plan, List<Need> needs) {
    var leftOut = Applicability.of(values.position(), needs, plan).leftOut();
    // Without a read port there are no reads, and so nothing to promise about them.
    return checks(
            values, plan.takesReads() ? Set.of() : leftOut.keySet(), plan.readsIncludePrimary())
        .stream()
        .map(check ->
            Optional.ofNullable(leftOut.get(check.promise()))
                .<Check>map(lack -> new NotJudged(check.promise(), check.bound(), lack.message()))
                .orElse(check))
        .toList();
  }

  /** The checks in the order of the file, which is also the order of display. */
  private static List<Check> checks(
      Values values, Set<String> leftOut, boolean readsIncludePrimary) {
    return values.mapping().entries().stream()
        .flatMap(entry -> Promises.named(entry.key().text()).stream())
        .filter(type -> !leftOut.contains(type.name()))
        .map(type -> values.need(type.field()))
        .map(check ->
            check instanceof ReadsMisrouted reads
                ? new ReadsMisrouted(reads.atMost(), readsIncludePrimary)
                : check)
        .toList();
  }

  private static SortedMap<String, Expected> expected(SortedMap<String, Values> agents) {
    SortedMap<String, Expected> expected = new TreeMap<>();
    agents.forEach((agent, values) ->
        expected.put(
            agent,
            new Expected(
                plain(values.get(BREAKS, List.of())),
                plain(values.get(MAY_BREAK, List.of())),
                plain(values.get(INCONCLUSIVE, List.of())),
                values.need(BECAUSE))));
    return expected;
  }

  private static List<String> plain(List<Located<String>> values) {
    return values.stream().map(Located::value).toList();
  }
}
