package dev.ordeal.agent.postgres.configuration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Searches a configuration file and those that it includes, without starting the server. */
final class IncludedFiles {
  /** PostgreSQL's own limit. */
  private static final int DEEPEST = 10;

  /** A name and the beginning of its value, quoted or not. */
  private static final Pattern LINE = Pattern.compile("([\\w.]+)[ \\t=]*(?:'([^']*)'|([^\\s#]*))");

  private IncludedFiles() {}

  /** Tells whether any of them sets a parameter; a file that cannot be read might. */
  static Predicate<String> parameters(Path file) {
    Set<String> names = new HashSet<>();
    try {
      collect(file, names, 0);
      return names::contains;
    } catch (IOException | InvalidPathException e) {
      return _ -> true;
    }
  }

  private static void collect(Path file, Set<String> names, int depth) throws IOException {
    if (depth > DEEPEST || Files.notExists(file)) {
      return;
    }
    for (String text :
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", -1)) {
      // Most lines are comments, and a vote waits for this.
      if (text.isEmpty() || text.charAt(0) == '#') {
        continue;
      }
      Matcher line = LINE.matcher(text.stripLeading());
      if (line.lookingAt()) {
        String name = line.group(1).toLowerCase(Locale.ROOT);
        names.add(name);
        for (Path other :
            included(file, name, Objects.requireNonNullElse(line.group(2), line.group(3)))) {
          collect(other, names, depth + 1);
        }
      }
    }
  }

  private static List<Path> included(Path file, String directive, String value) throws IOException {
    List<Path> files = new ArrayList<>();
    if (directive.equals("include") || directive.equals("include_if_exists")) {
      files.add(file.resolveSibling(value));
    } else if (directive.equals("include_dir")) {
      try (var all = Files.newDirectoryStream(file.resolveSibling(value), "[!.]*.conf")) {
        all.forEach(files::add);
      }
    }
    return files;
  }
}
