package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import dev.ordeal.yaml.Scalars;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/**
 * The environment of a generated scenario.
 *
 * @param name the name or the file of an environment
 * @param store replaces the environment's own
 * @param changes further keys, as beside {@code based-on}
 */
record DraftEnvironment(
    String name, Optional<StoreKind> store, SequencedMap<String, Object> changes) {
  private static final Position PLACE = new Position("--environment", 1, 1);

  DraftEnvironment(String name, Optional<StoreKind> store) {
    this(name, store, group());
  }

  /** With the reference agent in place of Patroni, and the same times. */
  static DraftEnvironment simulated(String name, Optional<StoreKind> store) {
    EnvironmentPlan plan = new DraftEnvironment(name, Optional.empty()).plan();
    return new DraftEnvironment(
        name,
        store,
        plan.offers(Capability.PATRONI)
            ? group("agent", agent("reference", plan.agent()))
            : group());
  }

  /** With the kind and the times of {@code agent} on every node. */
  DraftEnvironment under(AgentPlan agent) {
    return with("agent", agent(Scalars.word(agent.kind()), agent));
  }

  private static SequencedMap<String, Object> agent(String kind, AgentPlan times) {
    var agent = group("kind", kind, "except", group());
    agent.put("ttl", Quantity.text(times.timeToLive()));
    agent.put("loop-wait", Quantity.text(times.loopWait()));
    agent.put("retry-timeout", Quantity.text(times.retryTimeout()));
    return agent;
  }

  /** Another environment on the same store, with the same changes. */
  DraftEnvironment named(String other) {
    return new DraftEnvironment(other, store, changes);
  }

  /** A map is added to the one that the key has already. */
  DraftEnvironment with(String key, Object value) {
    SequencedMap<String, Object> more = new LinkedHashMap<>(changes);
    more.put(key, value);
    if (changes.get(key) instanceof Map<?, ?> old && value instanceof Map<?, ?> added) {
      Map<Object, Object> both = new LinkedHashMap<>(old);
      both.putAll(added);
      more.put(key, both);
    }
    return new DraftEnvironment(name, store, more);
  }

  /** Adds a key to the dynamic configuration. */
  DraftEnvironment withSetting(String name, Object value) {
    Map<Object, Object> settings = new LinkedHashMap<>();
    if (changes.get("agent") instanceof Map<?, ?> agent
        && agent.get("configuration") instanceof Map<?, ?> old) {
      settings.putAll(old);
    }
    settings.put(name, value);
    return with("agent", group("configuration", settings));
  }

  DraftEnvironment without(String key) {
    SequencedMap<String, Object> fewer = new LinkedHashMap<>(changes);
    fewer.remove(key);
    return new DraftEnvironment(name, store, fewer);
  }

  /** As under {@code environment} in a scenario file. */
  Object asValue() {
    SequencedMap<String, Object> value = group("based-on", name);
    store.ifPresent(kind -> value.put("store", group("kind", kind.product())));
    value.putAll(changes);
    return isUnchanged() ? name : value;
  }

  private boolean isUnchanged() {
    return store.isEmpty() && changes.isEmpty();
  }

  EnvironmentPlan plan() {
    var problems = new Problems();
    return EnvironmentLibrary.shipped()
        .find(name, PLACE, problems)
        .flatMap(base -> isUnchanged() ? Optional.of(base) : changed(base, problems))
        .orElseThrow(() -> new IllegalArgumentException(problems.inOrder().toString()));
  }

  private Optional<EnvironmentPlan> changed(EnvironmentPlan base, Problems problems) {
    String text = new Dump(DumpSettings.builder().build()).dumpToString(asValue());
    return LocatedYaml.read(PLACE.file(), text, problems)
        .flatMap(node -> EnvironmentReader.changed(base, node, problems));
  }
}
