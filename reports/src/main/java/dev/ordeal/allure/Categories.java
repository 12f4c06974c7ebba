package dev.ordeal.allure;

import dev.ordeal.promises.PromiseType.Topic;
import dev.ordeal.promises.Promises;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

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
        broken("split-brain", Topic.SPLIT_BRAIN),
        broken("lost write", Topic.LOST_WRITE),
        broken("misrouted", Topic.MISROUTED),
        broken("inconsistent read", Topic.INCONSISTENT_READ),
        broken("late", Topic.LATE),
        broken("unprotected", Topic.UNPROTECTED),
        broken("false failover", Topic.FALSE_FAILOVER),
        category("inconclusive", List.of("broken"), "[a-z-]+: inconclusive, expected"),
        category("held, but unsafe", skipped, "(lost writes|split brain): "),
        category(AllureText.BROKEN_AS_EXPECTED, skipped, "[a-z-]+: broken"),
        category(AllureText.INCONCLUSIVE_AS_EXPECTED, skipped, "[a-z-]+: inconclusive"));
  }

  private static Map<String, Object> broken(String name, Topic topic) {
    var promises = new StringJoiner("|", topic == Topic.LATE ? "(story|" : "(", "): broken");
    Promises.ALL.stream()
        .filter(type -> type.breach().topic() == topic)
        .forEach(type -> promises.add(type.name()));
    return category(name, List.of("failed"), promises.toString());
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
