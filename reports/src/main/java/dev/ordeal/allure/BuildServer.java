package dev.ordeal.allure;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Describes the build in which this process runs. */
final class BuildServer {
  private BuildServer() {}

  /**
   * The content of {@code executor.json}; empty outside of GitLab, GitHub and Jenkins.
   *
   * @param variables the environment variables
   */
  static Optional<Map<String, Object>> executor(Map<String, String> variables) {
    UnaryOperator<String> get = name -> variables.getOrDefault(name, "");
    if (variables.containsKey("GITLAB_CI")) {
      return build(
          "GitLab CI",
          "gitlab",
          get.apply("CI_PIPELINE_IID"),
          get.apply("CI_PROJECT_PATH"),
          get.apply("CI_PIPELINE_URL"));
    }
    if (variables.containsKey("GITHUB_ACTIONS")) {
      String repository = get.apply("GITHUB_REPOSITORY");
      String job = variables.getOrDefault("GITHUB_WORKFLOW", repository);
      String runs = get.apply("GITHUB_SERVER_URL") + "/" + repository + "/actions/runs/";
      String url = runs + get.apply("GITHUB_RUN_ID");
      return build("GitHub Actions", "github", get.apply("GITHUB_RUN_NUMBER"), job, url);
    }
    if (variables.containsKey("JENKINS_URL")) {
      String url = get.apply("BUILD_URL");
      return build("Jenkins", "jenkins", get.apply("BUILD_NUMBER"), get.apply("JOB_NAME"), url);
    }
    return Optional.empty();
  }

  /** {@code type} is Allure's name of the server, which chooses its icon. */
  private static Optional<Map<String, Object>> build(
      String name, String type, String number, String job, String url) {
    long order = number.matches("\\d{1,18}") ? Long.parseLong(number) : 0;
    Map<String, Object> executor = new LinkedHashMap<>();
    executor.put("name", name);
    executor.put("type", type);
    executor.put("buildOrder", order);
    executor.put("buildName", (job + " #" + order).strip());
    if (url.matches("https?://\\S+")) {
      executor.put("buildUrl", url);
    }
    return Optional.of(executor);
  }
}
