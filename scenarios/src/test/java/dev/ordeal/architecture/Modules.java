package dev.ordeal.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The Maven modules of this build. */
public final class Modules {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  private Modules() {}

  /** {@code path} in every module that has it. */
  public static List<Path> resolve(String path) throws IOException {
    return Pattern.compile("<module>(.+)</module>")
        .matcher(Files.readString(HOME.resolve("pom.xml")))
        .results()
        .map(module -> HOME.resolve(module.group(1)).resolve(path))
        .filter(Files::exists)
        .toList();
  }
}
