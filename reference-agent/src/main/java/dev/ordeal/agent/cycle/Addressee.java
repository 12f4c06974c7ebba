package dev.ordeal.agent.cycle;

import dev.ordeal.agent.json.Coercion;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The member that a request is meant for. Its address may have passed to another node. */
public record Addressee(String scope, String name) {
  /** The field of {@code POST /failsafe} that names it; Patroni ignores it. */
  public static final String FIELD = "to";

  /** In the form of the field {@code patroni} of {@code GET /patroni}. */
  public Map<String, Object> written() {
    return new TreeMap<>(Map.of("scope", scope, "name", name));
  }

  /** Whether {@code other}, in that form, names no other member. Old releases omit these fields. */
  public boolean mayBe(@Nullable Object other) {
    Map<String, Object> fields = Coercion.map(other);
    return written().entrySet().stream()
        .filter(own -> fields.get(own.getKey()) != null)
        .allMatch(own -> Coercion.text(fields.get(own.getKey())).equals(own.getValue()));
  }
}
