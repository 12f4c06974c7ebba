package dev.ordeal.evidence;

import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code SHA256SUMS}: the checksums of a run folder's files at the end of the run, in the format of
 * {@code sha256sum --check}. Runs of earlier versions and killed runs have none.
 *
 * <p>It detects unintended changes only: without a signature the file itself can be forged.
 */
final class Checksums {
  static final String FILE = "SHA256SUMS";
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{64}) [ *](.+)");

  private Checksums() {}

  /**
   * Writes the checksums of all files in {@code folder} but the page, which may be written again.
   */
  static void write(Path folder) throws IOException {
    var sums = new TreeMap<String, String>();
    List<Path> files;
    try (var found = Files.walk(folder)) {
      files = found.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      String name = name(folder, file);
      if (!name.equals(FILE) && !name.equals(RunFolder.PAGE)) {
        sums.put(name, Sha256.of(file));
      }
    }
    write(folder, sums);
  }

  /** Adds the checksum of a file that was written after the others; not to a killed run. */
  static void add(Path folder, Path file) throws IOException {
    if (Files.isRegularFile(folder.resolve(FILE))) {
      SortedMap<String, String> sums = read(folder);
      sums.put(name(folder, file), Sha256.of(file));
      write(folder, sums);
    }
  }

  private static String name(Path folder, Path file) {
    return folder.relativize(file).toString().replace('\\', '/');
  }

  private static void write(Path folder, SortedMap<String, String> sums) throws IOException {
    AtomicFile.save(
        folder.resolve(FILE),
        sums.entrySet().stream()
            .map(sum -> sum.getValue() + "  " + sum.getKey() + "\n")
            .collect(Collectors.joining()));
  }

  /** The checksums by the names of the files; empty without {@code SHA256SUMS}. */
  private static SortedMap<String, String> read(Path folder) throws IOException {
    var sums = new TreeMap<String, String>();
    Path written = folder.resolve(FILE);
    if (Files.isRegularFile(written)) {
      for (String line : Files.readAllLines(written)) {
        Matcher sum = LINE.matcher(line);
        if (sum.matches()) {
          sums.put(sum.group(2), sum.group(1));
        }
      }
    }
    return sums;
  }

  /** All files with a checksum, except names that lead out of the folder. */
  static List<Path> files(Path folder) throws IOException {
    return read(folder).keySet().stream()
        .map(folder::resolve)
        .filter(file -> file.normalize().startsWith(folder.normalize()))
        .toList();
  }

  /** A message for each of {@code files} that was changed or deleted since. */
  static List<String> changed(Path folder, List<Path> files) throws IOException {
    if (!Files.isRegularFile(folder.resolve(FILE))) {
      return List.of();
    }
    SortedMap<String, String> sums = read(folder);
    List<String> changed = new ArrayList<>();
    for (Path file : files) {
      String recorded = sums.getOrDefault(name(folder, file), "none");
      if (!Files.exists(file)) {
        changed.add(file + ":1:1: the file was deleted after the run");
        continue;
      }
      if (!Sha256.matches(recorded, file)) {
        changed.add(
            "%s:1:1: the file was changed after the run: its SHA-256 is %s, but %s records %s"
                .formatted(file, Sha256.brief(Sha256.of(file)), FILE, Sha256.brief(recorded)));
      }
    }
    return changed;
  }
}
