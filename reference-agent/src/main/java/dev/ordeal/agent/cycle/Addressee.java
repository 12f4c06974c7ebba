package dev.ordeal.agent.cycle;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The member that a request is meant for. Its address may have passed to another node. */
public record Addressee(String scope, String name) {
  /** The field of {@code POST /failsafe} that names it; Patroni ignores it. */
  public static final String FIELD = "to";

  /** In the form of the field {@code patroni} of {@code GET /patroni}. */
  public Map<String, Object> written() {
    Map<String, Object> fields = new TreeMap<>();
    fields.put("scope", scope);
    fields.put("name", name);
    return fields;
  }

  /** Whether {@code other}, in that form, names no other member. Old releases omit these fields. */
  public boolean mayBe(@Nullable Object other) {
    return !(other instanceof Map<?, ?> fields)
        || (mayBe(fields.get("scope"), scope) && mayBe(fields.get("name"), name));
  }

  private static boolean mayBe(@Nullable Object written, String own) {
    return written == null || written.toString().equals(own);
  }
}
