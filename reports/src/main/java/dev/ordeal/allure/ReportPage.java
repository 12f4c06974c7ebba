package dev.ordeal.allure;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Adjusts the single-file report of Allure 3 where Allure has no options. */
public final class ReportPage {
  /** Allure's pages call a third-party server whenever they are opened. */
  private static final Pattern ANALYTICS =
      Pattern.compile(
          "<script async src=\"https://www\\.googletagmanager\\.com/[^\"]*\"></script>");

  private static final Pattern TREE =
      Pattern.compile("d\\(\"widgets/tree\\.json\",\"([A-Za-z0-9+/=]+)\"");

  private ReportPage() {}

  /** The page without analytics, and with all groups of results expanded. */
  public static String adjusted(String page) {
    String offline = ANALYTICS.matcher(page).replaceAll("");
    Matcher tree = TREE.matcher(offline);
    if (!tree.find()) {
      return offline;
    }
    String groups =
        JsonMapper.shared()
            .readTree(Base64.getDecoder().decode(tree.group(1)))
            .path("groupsById")
            .propertyNames()
            .stream()
            .filter(id -> id.matches("\\w+"))
            .map(id -> '"' + id + '"')
            .collect(Collectors.joining(","));
    // Allure folds groups without failures, except those that the browser's storage lists.
    String expand = "localStorage.setItem(\"expandedTrees\", '[%s]');".formatted(groups);
    return offline.replaceFirst(
        "</head>", "<script>try { " + expand + " } catch (noStorage) {}</script></head>");
  }
}
