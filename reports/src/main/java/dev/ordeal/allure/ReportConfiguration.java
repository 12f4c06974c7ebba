package dev.ordeal.allure;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code allurerc.json}, the configuration of Allure 3. Allure 2 has none and reads {@code
 * categories.json} instead, which Allure 3 ignores.
 */
public final class ReportConfiguration {
  /** The name under which Allure 3 finds it in the working directory. */
  public static final String FILE = "allurerc.json";

  private static final int HISTORY = 100;

  private ReportConfiguration() {}

  /**
   * The text of the file, for a report in one file that shows the charts over builds.
   *
   * @param history the file with the results of earlier reports, to which Allure adds this one;
   *     relative to Allure's working directory
   */
  public static String text(Path history) {
    Map<String, Object> options = new LinkedHashMap<>();
    options.put("singleFile", true);
    options.put("groupBy", List.of("parentSuite", "suite"));
    options.put("defaultSortBy", "status,asc");
    Map<String, Object> configuration = new LinkedHashMap<>();
    configuration.put("name", "Ordeal");
    configuration.put("historyPath", history.toString());
    configuration.put("historyLimit", HISTORY);
    configuration.put("plugins", Map.of("awesome", Map.of("options", options)));
    configuration.put("categories", Categories.all());
    return ResultsFolder.json(configuration);
  }

  /** The text of {@code executor.json}, by which Allure names the build; empty outside of one. */
  static Optional<String> executor(Map<String, String> variables) {
    return BuildServer.executor(variables).map(ResultsFolder::json);
  }
}
