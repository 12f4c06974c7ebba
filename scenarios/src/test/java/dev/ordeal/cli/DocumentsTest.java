package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.architecture.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** The links, command lines and Java names in the manual are valid. */
class DocumentsTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Pattern FENCE = Pattern.compile("(?ms)^```.*?^```$");
  private static final Pattern LINK = Pattern.compile("\\[[^\\]]+]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");
  private static final Pattern CALL = Pattern.compile("(?m)(?:^|^\\$ |`)\\./ordeal ([^`#|>\\n]+)");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$|`[^`\\n]+`");
  private static final Pattern JAVA_NAME =
      Pattern.compile(
          "\\bdev\\.ordeal(?:\\.\\w+)+" // a package or a qualified class
              + "|(?<![\\w-])[A-Z][a-z0-9]+(?:[A-Z]\\w*)+" // CamelCase, but not -DskipTests
              + "|(?<=`)[A-Z][a-z]+(?=[`.])"); // a one-word class name
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern TYPE =
      Pattern.compile("(?m)^[ a-z-]*\\b(?:class|interface|enum|record) ([A-Z]\\w*)");

  /** Look like names from Ordeal's code, but are not. */
  private static final Set<String> OTHER_NAMES =
      Set.of(
          "AgentDown",
          "Authorization",
          "AutoClose",
          "DataSource",
          "DynamicTest",
          "EnvironmentFile",
          "ExecStartPre",
          "LimitMEMLOCK",
          "LimitNOFILE",
          "PostgreSQL",
          "RequiresMountsFor",
          "TasksMax",
          "TimeoutSec",
          "GetInterfaceIP",
          "HikariDataSource",
          "OrderService",
          "Original",
          "TestFactory",
          "dev.ordeal.version.postgresql");

  @Test
  void every_link_leads_to_a_file_and_a_heading() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path document : documents()) {
      String text = FENCE.matcher(Files.readString(document)).replaceAll("");
      for (MatchResult link : LINK.matcher(text).results().toList()) {
        if (!leadsSomewhere(document, link.group(1))) {
          broken.add(HOME.relativize(document) + ": " + link.group(1));
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void every_call_is_one_that_the_command_line_takes() throws IOException {
    List<String> refused = new ArrayList<>();
    int calls = 0;
    for (Path document : documents()) {
      for (MatchResult call : CALL.matcher(Files.readString(document)).results().toList()) {
        calls++;
        String words = call.group(1).strip();
        try {
          if (words.matches("[a-z]+")) {
            // A verb by itself is no call.
            words += " --help";
          }
          parse(words);
        } catch (ParameterException e) {
          refused.add(HOME.relativize(document) + ": " + words + ": " + e.getMessage());
        }
      }
    }
    assertThat(refused).isEmpty();
    assertThat(calls).isGreaterThan(20);
  }

  @Test
  void a_link_to_nothing_and_an_option_that_does_not_exist_are_found() throws IOException {
    Path readme = HOME.resolve("README.md");
    assertThat(leadsSomewhere(readme, "docs/scenarios.md")).isTrue();
    assertThat(leadsSomewhere(readme, "docs/scenarios.md#no-such-heading")).isFalse();
    assertThat(leadsSomewhere(readme, "docs/nothing.md")).isFalse();
    assertThat(catchThrowable(() -> parse("run scenarios/library/server-crashes.yaml --sed 4")))
        .isInstanceOf(ParameterException.class);
  }

  @Test
  void every_java_class_and_package_that_a_page_names_exists() throws IOException {
    Set<String> declared = declaredNames();
    List<String> missing = new ArrayList<>();
    for (Path document : documents()) {
      // The changelog may name what was removed.
      if (!document.endsWith("CHANGELOG.md")) {
        undeclared(Files.readString(document), declared)
            .forEach(name -> missing.add(HOME.relativize(document) + ": " + name));
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void a_class_or_package_that_does_not_exist_is_found() throws IOException {
    String page =
        """
        `DocumentsTest`, `World`, `dev.ordeal.agent` and `dev.ordeal.world.World` exist; so does GitHub.
        `GoneContract`, `GoneIT`, `Gone.call()`, `dev.ordeal.gone` and `dev.ordeal.agent.World` do not.
        ```
        mvn -Dtest=GoneTest test
        ```
        """;
    assertThat(undeclared(page, declaredNames()))
        .containsExactly(
            "GoneContract",
            "GoneIT",
            "Gone",
            "dev.ordeal.gone",
            "dev.ordeal.agent.World",
            "GoneTest");
  }

  private static List<String> undeclared(String page, Set<String> declared) {
    return CODE.matcher(page)
        .results()
        .flatMap(code -> JAVA_NAME.matcher(code.group()).results())
        .map(MatchResult::group)
        .filter(name -> !declared.contains(name) && !OTHER_NAMES.contains(name))
        .toList();
  }

  /** All packages with their parents, and all types by their simple and their qualified name. */
  private static Set<String> declaredNames() throws IOException {
    Set<String> names = new HashSet<>();
    for (Path source : sources()) {
      String text = Files.readString(source);
      String owner = PACKAGE.matcher(text).results().map(m -> m.group(1)).findFirst().orElse("");
      TYPE.matcher(text)
          .results()
          .forEach(type -> names.addAll(List.of(type.group(1), owner + "." + type.group(1))));
      for (String name = owner;
          name.contains(".");
          name = name.substring(0, name.lastIndexOf('.'))) {
        names.add(name);
      }
    }
    return names;
  }

  private static List<Path> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path root : Modules.resolve("src")) {
      try (Stream<Path> files = Files.walk(root)) {
        files.filter(file -> file.toString().endsWith(".java")).forEach(found::add);
      }
    }
    return found;
  }

  private static void parse(String words) {
    // A name in capitals stands for something of the reader's; a number is one of everything.
    String[] arguments =
        WORD.matcher(words.replaceAll("\\b(?:N|SEED)\\b", "1").replace("…", ""))
            .results()
            .map(word -> Stream.of(1, 2, 3).map(word::group).filter(each -> each != null))
            .map(groups -> groups.findFirst().orElseThrow())
            .toArray(String[]::new);
    Ordeal.commandLine().parseArgs(arguments);
  }

  private static boolean leadsSomewhere(Path document, String link) throws IOException {
    if (link.matches("[a-z]+:.*")) {
      return true;
    }
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
    return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
  }

  /** The anchors of a page's headings, as GitHub makes them. */
  private static Set<String> anchors(Path page) throws IOException {
    String text = FENCE.matcher(Files.readString(page)).replaceAll("");
    return HEADING
        .matcher(text)
        .results()
        .map(heading ->
            heading
                .group(1)
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}\\- _]", "")
                .replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  private static List<Path> documents() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String folder :
        List.of(
            "",
            "docs",
            "docs/agent",
            "docker",
            "reference-agent",
            "reports",
            "scenarios",
            "topology")) {
      try (Stream<Path> files = Files.list(HOME.resolve(folder))) {
        files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(found::add);
      }
    }
    return found;
  }
}
