package dev.ordeal.cli.options;

import dev.ordeal.assess.Assessor;
import dev.ordeal.assess.failures.RecoveryObjective;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.language.RuleFile;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The options of {@code assess} that select the failures and set the recovery objective. */
public final class AssessOptions {

  @Option(
      names = "--rto",
      paramLabel = "TIME",
      description = "The longest time without writes, such as 20s.")
  private @Nullable String rto;

  @Option(
      names = "--rpo",
      paramLabel = "TIME",
      description = "The longest time whose acknowledged writes may be lost, such as 0.")
  private @Nullable String rpo;

  @Option(
      names = "--plan",
      description = "Only reviews the settings, without containers. Nothing is tested.")
  private boolean plan;

  @Option(names = "--quick", description = "Runs only the first four failures that apply.")
  private boolean quick;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "FAILURE",
      description = "Runs only these failures, such as power-loss.")
  private List<String> only = List.of();

  @Option(
      names = "--without",
      split = ",",
      paramLabel = "FAILURE",
      description = "Leaves out failures whose risk you accept.")
  private List<String> without = List.of();

  @Option(
      names = "--alerts",
      paramLabel = "RULES",
      description = "Your Prometheus rule files or, for a drill, the URL of your Prometheus.")
  private List<String> alerts = List.of();

  @Option(
      names = "--alert-labels",
      split = ",",
      paramLabel = "NAME=VALUE",
      description = "The labels of this cluster's alerts; required with a URL.")
  private List<String> alertLabels = List.of();

  @Option(names = "--no-proof", description = "Gives advice without trying it.")
  private boolean noProof;

  @Option(
      names = "--world",
      paramLabel = "WORLD",
      description =
          "containers (default), or simulated for an environment with the reference agent.")
  private String world = TrialOptions.CONTAINERS;

  @Option(names = "--seed", paramLabel = "N", description = "First random seed (default: random).")
  private @Nullable Long seed;

  public boolean isReview() {
    return plan;
  }

  public boolean usesContainers() {
    return !plan && world.equals(TrialOptions.CONTAINERS);
  }

  /** The same for the same options. */
  public String identity() {
    return Arrays.asList(rto, rpo, quick, only, without, noProof, world, seed)
        + (alerts.isEmpty() ? "" : alerts.toString() + alertLabels);
  }

  public Assessor.Request request(boolean mayLoseCommits, List<String> errors) {
    var objective =
        new RecoveryObjective(
            seconds("--rto", rto, Duration.ofMillis(500), Duration.ofDays(1), errors),
            seconds("--rpo", rpo, Duration.ZERO, Duration.ofMinutes(15), errors));
    List<String> names = Stream.of(StandardFailure.values()).map(StandardFailure::word).toList();
    Stream.concat(only.stream(), without.stream())
        .filter(name -> !names.contains(name))
        .forEach(name ->
            errors.add(
                "%s: there is no failure `%s`; use %s"
                    .formatted(
                        only.contains(name) ? "--only" : "--without",
                        TerminalText.line(name),
                        String.join(", ", names))));
    List<StandardFailure> failures =
        Stream.of(StandardFailure.values())
            .filter(each ->
                (only.isEmpty() || only.contains(each.word())) && !without.contains(each.word()))
            .toList();
    return new Assessor.Request(
        objective,
        failures,
        !only.isEmpty(),
        quick,
        plan
            ? Assessor.Depth.REVIEW
            : noProof ? Assessor.Depth.RUNS : Assessor.Depth.RUNS_WITH_ADVICE,
        TrialOptions.isSimulated(world, errors) && !plan,
        Seeds.orRandom(seed),
        mayLoseCommits,
        alertSource(errors));
  }

  /** Returns the value of a scenario's key {@code alerts}. */
  private Optional<String> alertSource(List<String> errors) {
    if (alerts.isEmpty()) {
      if (!alertLabels.isEmpty()) {
        errors.add(
            "--alert-labels has no effect without --alerts; add your rule file or the URL of your"
                + " Prometheus");
      }
      return Optional.empty();
    }
    String given =
        alerts.stream().filter(each -> each.matches("https?:/.*")).findFirst().orElse("");
    ObjectNode source = JsonMapper.shared().createObjectNode();
    boolean isUrl = !given.isEmpty();
    if (isUrl) {
      if (!given.matches("https?://[^?#@\\s]+")) {
        errors.add(
            "--alerts: use a URL without a login or a query; put a login into"
                + " ORDEAL_PROMETHEUS_AUTHORIZATION");
      } else if (alerts.size() > 1) {
        errors.add("--alerts: name either rule files or one URL");
      } else if (alertLabels.isEmpty()) {
        errors.add(
            "--alerts: your Prometheus also has the alerts of other systems; select this cluster's"
                + " with an option such as --alert-labels scope=shop");
      }
      source.put("prometheus", given);
    } else {
      var problems = new Problems();
      List<String> names = new ArrayList<>();
      int errorsBefore = errors.size();
      for (String file : alerts) {
        if (!Files.isRegularFile(Path.of(file))) {
          errors.add(
              "--alerts: there is no file "
                  + TerminalText.line(file)
                  + "; name a file of Prometheus rules");
        } else {
          RuleFile.alerts(Path.of(file), problems).ifPresent(names::addAll);
        }
        source
            .withArrayProperty("rules")
            .add(Path.of(file).toAbsolutePath().normalize().toString());
      }
      problems.inOrder().forEach(problem -> errors.add(problem.toString()));
      if (names.isEmpty() && errors.size() == errorsBefore) {
        errors.add(
            "--alerts: these files have no alerting rule; add the file that has the rules with the"
                + " key `alert`");
      }
    }
    for (String label : alertLabels) {
      String[] parts = label.split("=", 2);
      if (parts.length == 2 && parts[0].matches("[a-zA-Z]\\w*")) {
        source.withObjectProperty(isUrl ? "matching" : "labels").put(parts[0], parts[1]);
      } else {
        errors.add(
            "--alert-labels: invalid label "
                + TerminalText.line(label)
                + "; write it as scope=shop");
      }
    }
    return Optional.of(source.toString());
  }

  private static Optional<Double> seconds(
      String option, @Nullable String text, Duration least, Duration most, List<String> errors) {
    if (text == null) {
      return Optional.empty();
    }
    Optional<Duration> time =
        text.matches("0(m?s)?") ? Optional.of(Duration.ZERO) : Quantity.duration(text);
    if (time.isEmpty()) {
      errors.add(InputErrors.invalidTime(option, text));
    } else if (time.get().compareTo(least) < 0 || time.get().compareTo(most) > 0) {
      errors.add(
          "%s: %s cannot be tested; use %s to %s"
              .formatted(
                  option, text, least.isZero() ? "0" : Quantity.text(least), Quantity.text(most)));
    }
    return time.map(each -> each.toMillis() / 1e3);
  }
}
