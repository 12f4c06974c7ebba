package dev.ordeal.allure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The categories that group runs by the cause of their result. A run gets the first that matches.
 * The expressions match the lines that {@link AllureText#surprises} and {@link
 * AllureText#expectations} write.
 */
final class Categories {
  private Categories() {}

  static List<Map<String, Object>> all() {
    List<String> failed = List.of("failed");
    List<String> skipped = List.of("skipped");
    return List.of(
        category("harness", List.of("broken"), "harness: |[a-z-]+: [^\\n]*The check itself failed"),
        category("held unexpectedly", failed, "[a-z-]+: held, expected"),
        category("split-brain", failed, "leaders-at-once: broken"),
        category(
            "lost write",
            failed,
            "(acknowledged-writes-lost|timelines-lost|application-writes-(lost|duplicated)):"
                + " broken"),
        category(
            "misrouted",
            failed,
            "(writes-misrouted|writes-refused|reads-misrouted|reads-balanced|reads-distributed):"
                + " broken"),
        category(
            "inconsistent read",
            failed,
            "(registers-linearizable|replica-reads-never-go-back|reads-stale): broken"),
        category(
            "late",
            failed,
            "(writes-out|service-restored|every-node-streams-again|old-sessions-closed|clients-served-again|availability|story):"
                + " broken"),
        category(
            "unprotected",
            failed,
            "(unauthorized-clients-refused|traffic-filtered|proxy-isolated): broken"),
        category("false failover", failed, "(false-failovers|leader-changes): broken"),
        category("inconclusive", List.of("broken"), "[a-z-]+: inconclusive, expected"),
        category("held, but unsafe", skipped, "(lost writes|split brain): "),
        category(AllureText.BROKEN_AS_EXPECTED, skipped, "[a-z-]+: broken"),
        category(AllureText.INCONCLUSIVE_AS_EXPECTED, skipped, "[a-z-]+: inconclusive"));
  }

  private static Map<String, Object> category(String name, List<String> statuses, String pattern) {
    Map<String, Object> category = new LinkedHashMap<>();
    category.put("name", name);
    category.put("matchedStatuses", statuses);
    // Allure 2 uses Java's syntax and matches the whole message, Allure 3 uses JavaScript's.
    category.put("messageRegex", "^([\\s\\S]*\\n)?(" + pattern + ")[\\s\\S]*$");
    return category;
  }
}
