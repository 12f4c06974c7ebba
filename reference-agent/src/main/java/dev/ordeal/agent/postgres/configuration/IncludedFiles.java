package dev.ordeal.agent.postgres.configuration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Searches a configuration file and those that it includes, without starting the server. */
final class IncludedFiles {
  /** PostgreSQL's own limit. */
  private static final int DEEPEST = 10;

  /** A name and the beginning of its value, quoted or not. */
  private static final Pattern LINE =
      Pattern.compile("(?m)^[ \\t]*([\\w.]+)[ \\t=]*(?:'([^'\\n]*)'|([^\\s#]*))");

  private IncludedFiles() {}

  /** Whether any of them sets the parameter; a file that cannot be read might. */
  static boolean set(Path file, String parameter) {
    try {
      return set(file, parameter, 0);
    } catch (IOException | InvalidPathException e) {
      return true;
    }
  }

  private static boolean set(Path file, String parameter, int depth) throws IOException {
    if (depth > DEEPEST || Files.notExists(file)) {
      return false;
    }
    Matcher line = LINE.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    while (line.find()) {
      String name = line.group(1).toLowerCase(Locale.ROOT);
      if (name.equals(parameter)) {
        return true;
      }
      for (Path other :
          included(file, name, Objects.requireNonNullElse(line.group(2), line.group(3)))) {
        if (set(other, parameter, depth + 1)) {
          return true;
        }
      }
    }
    return false;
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
