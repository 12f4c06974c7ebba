package dev.ordeal.environment.compose;

import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the local files from which the image of a service is built. */
final class BuildInputs {
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|[^\\s\"]+");

  private final JsonNode build;
  private final Path context;
  private final Path dockerfile;

  /**
   * @param build a service's {@code build} in Compose's normalized form
   */
  BuildInputs(JsonNode build, Path project) {
    this.build = build;
    context = project.resolve(text(build.path("context"), "."));
    dockerfile = context.resolve(text(build.path("dockerfile"), "Dockerfile"));
  }

  private static String text(JsonNode value, String usual) {
    return ComposeProject.Model.plain(value.asString(usual));
  }

  /**
   * The Dockerfile, its ignore file, and what it copies or mounts. Some may not exist.
   *
   * @param most how many files each source contributes at most
   */
  List<Path> files(int most) {
    List<Path> files = new ArrayList<>(List.of(dockerfile, ignoreFile(context)));
    text(build.path("dockerfile_inline"), read(dockerfile))
        .replaceAll("(?m)^\\s*#.*\\R", "")
        .replaceAll("\\\\\\s*\\R", " ")
        .lines()
        .flatMap(BuildInputs::sources)
        .forEach(source -> files.addAll(matching(source).limit(most).toList()));
    return files;
  }

  /**
   * @param from the name of a stage, an image or a further context
   */
  private record Source(Optional<String> from, String pattern) {}

  private static Stream<Source> sources(String instruction) {
    List<String> words =
        WORD.matcher(instruction)
            .results()
            .map(word -> word.group(word.group(1) == null ? 0 : 1))
            .filter(word -> !word.matches("[\\[\\],]"))
            .toList();
    if (words.size() > 2 && words.getFirst().matches("(?i)COPY|ADD")) {
      return words.subList(1, words.size() - 1).stream()
          .filter(word -> !word.startsWith("--"))
          .map(word -> new Source(option(words, "--from"), word));
    }
    return words.stream()
        .filter(word -> word.startsWith("--mount="))
        .map(word -> List.of(word.substring("--mount=".length()).split(",", -1)))
        .filter(mount -> option(mount, "type").orElse("bind").equals("bind"))
        .map(mount -> new Source(option(mount, "from"), option(mount, "source|src").orElse(".")));
  }

  private static Optional<String> option(List<String> words, String names) {
    return words.stream()
        .filter(word -> word.matches("(" + names + ")=.*"))
        .map(word -> word.substring(word.indexOf('=') + 1))
        .findFirst();
  }

  private Stream<Path> matching(Source source) {
    Optional<JsonNode> other = source.from().map(build.path("additional_contexts")::path);
    if (other.filter(JsonNode::isMissingNode).isPresent()) {
      return Stream.empty();
    }
    Path root = other.map(path -> context.resolve(text(path, "."))).orElse(context);
    // A variable may have any value.
    String pattern = relative(source.pattern().replaceAll("\\$(\\{[^}]*}|\\w+)", "**"));
    Predicate<String> wanted = glob(pattern).and(ignored(root).negate());
    return below(root.resolve(pattern.replaceFirst("[^/]*[*?\\[].*", "")))
        .filter(file -> wanted.test(root.relativize(file).toString()));
  }

  private Path ignoreFile(Path root) {
    Path own = Path.of(dockerfile + ".dockerignore");
    return root.equals(context) && Files.exists(own) ? own : root.resolve(".dockerignore");
  }

  /** The last rule that matches a path decides. */
  private Predicate<String> ignored(Path root) {
    Predicate<String> ignored = _ -> false;
    for (String rule : read(ignoreFile(root)).lines().map(String::strip).toList()) {
      if (rule.startsWith("!")) {
        ignored = ignored.and(glob(relative(rule.substring(1))).negate());
      } else if (!rule.startsWith("#") && !relative(rule).isEmpty()) {
        ignored = ignored.or(glob(relative(rule)));
      }
    }
    return ignored;
  }

  /** No path leads out of its context. */
  private static String relative(String path) {
    return Path.of("/", path).normalize().toString().substring(1);
  }

  /** Accepts the paths that match, and those below them. */
  private static Predicate<String> glob(String pattern) {
    String glob = pattern.replace("**/", "{**/,}") + (pattern.isEmpty() ? "**" : "{,/**}");
    try {
      var matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
      return path -> matcher.matches(Path.of(path));
    } catch (PatternSyntaxException e) {
      return pattern::equals;
    }
  }

  private static Stream<Path> below(Path path) {
    if (!Files.isDirectory(path)) {
      return Stream.of(path);
    }
    try (Stream<Path> listed = Files.list(path)) {
      List<Path> children = listed.sorted().toList();
      return DataFolders.holdsData(path, children, false)
          ? Stream.empty()
          : children.stream()
              .filter(child -> !Files.isSymbolicLink(child) && !DataFolders.isOfTool(child))
              .flatMap(BuildInputs::below);
    } catch (IOException | UncheckedIOException unreadable) {
      return Stream.empty();
    }
  }

  private static String read(Path file) {
    return Files.isRegularFile(file) ? TextFile.read(file, new Problems()).orElse("") : "";
  }
}
