package dev.ordeal.certify;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Tested;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.trials.OrdealVersion;
import dev.ordeal.trials.StoreChoice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the versions and settings in which a later run differs from a certificate. */
public final class CertifiedSettings {
  /** These depend on the scenario, or are compared as the run recorded them. */
  private static final Set<String> OMITTED =
      Set.of(
          "name",
          "skewableClocks",
          "agent.kind",
          "agent.later",
          "agent.timeToLive",
          "agent.loopWait",
          "agent.retryTimeout",
          "store.kind");

  /** Elsewhere, a key that only one side has is a field of another release. */
  private static final Pattern FREE_KEYS =
      Pattern.compile("(agent\\.(configuration|tags|except)|parameters|security)(\\..*)?");

  private CertifiedSettings() {}

  /** The differences in what {@code run.json} records. */
  public static List<String> changes(Certification certification, RunDescription recent) {
    Tested tested = certification.tested();
    List<String> changes = new ArrayList<>();
    compare("the kind of agent", tested.agent().replaceFirst(":.*", ""), recent.agent(), changes);
    // A certificate without a recorded environment is older than the choice of a store.
    compare(
        "the kind of store",
        new TestedSetup(certification)
            .stores().stream()
                .map(kind -> kind.orElse(StoreKind.DEFAULT.product()))
                .reduce((one, other) -> one + " | " + other)
                .orElse(StoreKind.DEFAULT.product()),
        StoreChoice.of(recent).kind().product(),
        changes);
    compare("world", tested.world(), recent.world(), changes);
    tested
        .agentTimingSeconds()
        .forEach((name, time) ->
            compare(name, seconds(time), seconds(recent.agentTiming().get(name)), changes));
    // Another world has other parts. Ordeal is the test tool, not part of what was certified.
    tested
        .versions()
        .forEach((part, version) -> {
          if (tested.world().equals(recent.world())
              && TestMachine.isComparable(part, recent.versions())
              && !part.equals(OrdealVersion.NAME)
              && !part.startsWith(TestMachine.INPUTS)) {
            compare(part, version, recent.versions().getOrDefault(part, "none"), changes);
          }
        });
    return changes;
  }

  private static String seconds(@Nullable Double value) {
    return value == null ? "none" : value + " s";
  }

  /** The differences from the most similar environment of the certificate; empty if it has none. */
  public static Optional<List<String>> changes(
      Certification certification, EnvironmentPlan recent) {
    JsonNode now = StoredJson.LINES.readTree(TestedFiles.json(recent));
    return TestedSetup.environments(certification.tested().files()).stream()
        .filter(plan -> plan.has("nodes"))
        .map(certified -> {
          List<String> changes = new ArrayList<>();
          for (String key : certified.propertyNames()) {
            // Since there are routes, `proxy` repeats their first proxy.
            if (now.has(key) && !(key.equals("proxy") && certified.has("route"))) {
              compare(key, certified.path(key), now.path(key), changes);
            }
          }
          return changes;
        })
        .min(Comparator.comparingInt(List::size));
  }

  private static void compare(String path, JsonNode certified, JsonNode now, List<String> changes) {
    if (OMITTED.contains(path)) {
      return;
    }
    if (certified.isObject() && now.isObject()) {
      var keys = new TreeSet<>(certified.propertyNames());
      keys.addAll(now.propertyNames());
      keys.stream()
          .filter(key -> (certified.has(key) && now.has(key)) || FREE_KEYS.matcher(path).matches())
          .forEach(key -> compare(path + "." + key, certified.path(key), now.path(key), changes));
    } else if (certified.isArray() && now.isArray() && certified.size() == now.size()) {
      for (int i = 0; i < now.size(); i++) {
        compare(path + "[" + i + "]", certified.path(i), now.path(i), changes);
      }
    } else if (!text(certified).equals(text(now))) {
      changes.add(difference(path, text(certified), text(now)));
    }
  }

  private static String text(JsonNode value) {
    if (value.isNull() || value.isMissingNode()) {
      return "none";
    }
    return value.isArray()
        ? "a list of " + value.size()
        : value.isObject() ? "set" : value.asString();
  }

  /** Trials on several machines may have had several versions. */
  private static void compare(String name, String certified, String now, List<String> changes) {
    if (!List.of(certified.split(" \\| ", -1)).contains(now)) {
      changes.add(difference(name, certified, now));
    }
  }

  private static String difference(String name, String certified, String now) {
    return "%s is now %s, but the certificate states %s".formatted(name, now, certified);
  }
}
