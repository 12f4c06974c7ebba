package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Images;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;

/**
 * {@code docs/agent/patroni.md} names all that the installed Patroni package knows, and nothing
 * else.
 */
@Tag("container")
class PatroniInterfaceIT {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (\\w+) \\| (?:`([^`]*)`)? ?\\| (`.*`) \\| .+ \\|$");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");
  private static final String ANY = "*";

  @Test
  void the_page_names_what_the_package_knows() throws IOException, InterruptedException {
    List<String> known = patroni();
    List<String> written = page();
    List<String> all = written.stream().filter(name -> name.endsWith(ANY)).toList();
    assertThat(known).hasSizeGreaterThan(300);
    assertThat(known)
        .filteredOn(name -> all.stream().noneMatch(any -> name.startsWith(prefix(any))))
        .as("known to Patroni, and all on the page")
        .containsExactlyInAnyOrderElementsOf(
            written.stream().filter(name -> !name.endsWith(ANY)).toList());
    assertThat(all)
        .as("stores that Patroni knows")
        .allMatch(any -> known.stream().anyMatch(name -> name.startsWith(prefix(any))));
  }

  private static String prefix(String any) {
    return any.substring(0, any.length() - ANY.length());
  }

  /** Each as its kind and its whole name. */
  private static List<String> patroni() throws IOException, InterruptedException {
    String script;
    try (InputStream source =
        Objects.requireNonNull(
            PatroniInterfaceIT.class.getResourceAsStream("patroni-interface.py"))) {
      script = new String(source.readAllBytes(), StandardCharsets.UTF_8);
    }
    try (var container = new GenericContainer<>(Images.configured().postgres())) {
      container.withCreateContainerCmdModifier(
          command -> command.withEntrypoint("sleep").withCmd("infinity"));
      container.start();
      ExecResult answer = container.execInContainer("python3", "-c", script);
      assertThat(answer.getExitCode()).as(answer.getStderr()).isZero();
      return answer.getStdout().lines().toList();
    }
  }

  private static List<String> page() throws IOException {
    List<String> names = new ArrayList<>();
    String text = Files.readString(Path.of("..", "docs", "agent", "patroni.md"));
    for (MatchResult row : ROW.matcher(text).results().toList()) {
      String of = row.group(2) == null ? "" : row.group(2);
      String between = row.group(1).equals("option") ? " " : "";
      NAME.matcher(row.group(3))
          .results()
          .forEach(name -> names.add(row.group(1) + " " + of + between + name.group(1)));
    }
    return names;
  }
}
