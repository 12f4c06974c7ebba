package dev.ordeal.environment.configuration;

import dev.ordeal.evidence.StoredJson;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A user's {@code haproxy.cfg} after its import into an environment, with the keys that override
 * it. Two are equal if file and overrides are.
 *
 * @param sha256 the hash of the file
 * @param model its settings, with the overrides applied
 * @param overridden the keys of {@code proxy} that an environment or scenario sets itself
 * @param route what containers run; empty for the copy of an environment in a run folder, which has
 *     only the model
 */
public record ImportedProxy(
    String sha256, ProxyModel model, SortedSet<String> overridden, Optional<HaproxyRoute> route) {
  private static final JsonMapper JSON =
      StoredJson.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  private record Stored(String sha256, ProxyModel model) {}

  public ImportedProxy {
    overridden = Collections.unmodifiableSortedSet(new TreeSet<>(overridden));
  }

  /** Reads what {@link #json} wrote. */
  static Optional<ImportedProxy> read(LocatedNode node, Problems problems) {
    try {
      Optional<Stored> stored =
          Optional.ofNullable(JSON.readValue(JsonWriter.of(node), Stored.class));
      if (stored.isPresent()) {
        return stored.map(
            it -> new ImportedProxy(it.sha256(), it.model(), new TreeSet<>(), Optional.empty()));
      }
    } catch (JacksonException damaged) {
      // Reported below: Ordeal writes this value, so its details are of no use.
    }
    return problems.none(
        node.position(),
        "the imported settings of the proxy are damaged",
        "replace them by `" + ImportedFiles.KEY + "`");
  }

  /** The hash and the model, for a run folder. */
  String json() {
    return JSON.writeValueAsString(new Stored(sha256, model));
  }

  /** Whether the check for reads is one that the primary is meant to pass too. */
  public boolean readsIncludePrimary() {
    return model.reads().request().path().contains("read-only");
  }

  /** The longest time that checks which are answered at once need to mark a server up or down. */
  public Duration reactionTime() {
    return model
        .allServers()
        .map(ProxyModel.Server::timing)
        .flatMap(timing -> Stream.of(timing.timeToRefuse(), timing.timeToRise()))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ImportedProxy that
        && sha256.equals(that.sha256)
        && model.equals(that.model)
        && overridden.equals(that.overridden);
  }

  @Override
  public int hashCode() {
    return Objects.hash(sha256, model, overridden);
  }

  @Override
  public String toString() {
    return json() + " with " + overridden;
  }
}
