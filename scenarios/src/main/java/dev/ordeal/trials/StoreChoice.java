package dev.ordeal.trials;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A store as given on the command line: {@code consul}, {@code consul:default}.
 *
 * @param hasProductTimers whether it runs with the product's own defaults; otherwise an environment
 *     of this kind keeps its timers, and another gets Ordeal's
 */
public record StoreChoice(StoreKind kind, boolean hasProductTimers) {
  /** The position named in problems with the choice. */
  public static final String OPTION = "--store";

  private static final Position PLACE = new Position(OPTION, 1, 1);
  private static final String PRODUCT_TIMERS = ":default";
  private static final StoreChoice DEFAULT = new StoreChoice(StoreKind.DEFAULT, false);

  /** The store chosen by {@code text}; empty, with a problem reported, if it is invalid. */
  public static Optional<StoreChoice> read(String text, Problems problems) {
    for (StoreKind kind : StoreKind.values()) {
      var choice = new StoreChoice(kind, text.endsWith(PRODUCT_TIMERS));
      if (choice.toString().equals(text)) {
        return Optional.of(choice);
      }
    }
    return problems.none(
        PLACE,
        "unknown store `" + text + "`",
        Arrays.stream(StoreKind.values())
            .map(StoreKind::product)
            .collect(
                Collectors.joining(
                    ", ",
                    "use one of ",
                    ", optionally with " + PRODUCT_TIMERS + " for its own timers")));
  }

  /** {@code scenario} on the store chosen by {@code text}; unchanged without any. */
  public static Optional<Scenario> on(Optional<String> text, Scenario scenario, Problems problems) {
    return text.isEmpty()
        ? Optional.of(scenario)
        : read(text.get(), problems).flatMap(choice -> choice.of(scenario, problems));
  }

  /** The store of a plan. */
  public static StoreChoice of(EnvironmentPlan plan) {
    StorePlan store = plan.store();
    return new StoreChoice(
        store.kind(), store.timers().equals(StoreTimers.ofProduct(store.kind())));
  }

  /** What a run records of the store of {@code plan}; nothing for the default store. */
  static Optional<String> recorded(EnvironmentPlan plan) {
    return Optional.of(of(plan))
        .filter(choice -> !choice.equals(DEFAULT))
        .map(StoreChoice::toString);
  }

  /** The store on which {@code run} took place. */
  public static StoreChoice of(RunDescription run) {
    return run.store().flatMap(text -> read(text, new Problems())).orElse(DEFAULT);
  }

  /** The store of {@code run} if it was chosen instead of that of {@code own}. */
  public static Optional<StoreChoice> chosenFor(RunDescription run, EnvironmentPlan own) {
    StoreChoice ran = of(run);
    boolean isOwn =
        !own.offers(Capability.MANAGED_SETTINGS)
            || ran.equals(of(own))
            || (!ran.hasProductTimers && ran.kind == own.store().kind());
    return isOwn ? Optional.empty() : Optional.of(ran);
  }

  /** {@code scenario} on this store; empty, with a problem reported, if that is not possible. */
  public Optional<Scenario> of(Scenario scenario, Problems problems) {
    return of(scenario.plan(), problems).map(plan -> scenario.with(plan, scenario.offset()));
  }

  /** {@code plan} with this store; empty, with a problem reported, if that is not possible. */
  public Optional<EnvironmentPlan> of(EnvironmentPlan plan, Problems problems) {
    if (!plan.offers(Capability.MANAGED_SETTINGS)) {
      return problems.none(
          PLACE,
          OPTION + " is not supported for Compose environments",
          "omit it, or use an environment without `compose`");
    }
    EnvironmentPlan base =
        hasProductTimers ? plan.withStore(plan.store().with(StoreTimers.ofProduct(kind))) : plan;
    String changes = "{ based-on: base, store: { kind: %s } }".formatted(kind.product());
    return LocatedYaml.read(OPTION, changes, problems)
        .flatMap(node -> EnvironmentReader.changed(base, node, problems));
  }

  /** The syntax of the command line. */
  @Override
  public String toString() {
    return kind.product() + (hasProductTimers ? PRODUCT_TIMERS : "");
  }
}
