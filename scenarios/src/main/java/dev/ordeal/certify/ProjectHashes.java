package dev.ordeal.certify;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.certificate.TestedSetup;
import dev.ordeal.evidence.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hashes of a user's compose project in a certificate, in the format of {@code sha256sum}: the
 * files themselves may hold passwords, and a certificate is published.
 */
public final class ProjectHashes {
  private static final String EXTENSION = TestedSetup.PROJECT_HASHES;
  private static final int DIGITS = 64;

  private ProjectHashes() {}

  /**
   * @param path the compose file, as a certificate names files
   */
  static TestedFile of(Collection<Path> files, Path composeFile, String path) {
    Path folder = composeFile.toAbsolutePath().normalize().resolveSibling("");
    String hashes =
        files.stream()
            .filter(file -> !mayBePassword(file))
            .map(file ->
                Sha256.of(bytes(file))
                    + "  "
                    + folder.relativize(file).toString().replace('\\', '/')
                    + "\n")
            .collect(Collectors.joining());
    return TestedFile.of(FileKind.CONFIGURATION, path + EXTENSION, hashes);
  }

  /** The hash of a single line would let anybody try passwords. */
  private static boolean mayBePassword(Path file) {
    return new String(bytes(file), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isBlank())
            .limit(2)
            .count()
        < 2;
  }

  /** Whether {@code file} has the hashes of a compose project. */
  public static boolean areIn(TestedFile file) {
    return file.kind() == FileKind.CONFIGURATION && file.path().endsWith(EXTENSION);
  }

  /** Whether the files in {@code before} are unchanged; an earlier version hashed fewer. */
  static boolean areSameIn(TestedFile now, TestedFile before) {
    return areIn(now) && areIn(before) && lines(now).toList().containsAll(lines(before).toList());
  }

  /** The compose file whose project {@code hashes} has. */
  static String composeFile(String hashes) {
    return hashes.substring(0, hashes.length() - EXTENSION.length());
  }

  /**
   * The files of the project that are still there, but different.
   *
   * @param folder that of the certificate
   */
  public static List<Path> changed(TestedFile hashes, Path folder) {
    return lines(hashes)
        .filter(line -> {
          Path file = file(hashes, folder, line);
          return Files.isRegularFile(file)
              && !Sha256.matches(line.substring(0, DIGITS), bytes(file));
        })
        .map(line -> file(hashes, folder, line))
        .toList();
  }

  /** All files of the project, whether they are there or not. */
  public static List<Path> files(TestedFile hashes, Path folder) {
    return lines(hashes).map(line -> file(hashes, folder, line)).toList();
  }

  private static Stream<String> lines(TestedFile hashes) {
    return hashes.text().lines().filter(line -> line.length() > DIGITS + 2);
  }

  private static Path file(TestedFile hashes, Path folder, String line) {
    return folder
        .resolve(composeFile(hashes.path()))
        .resolveSibling(line.substring(DIGITS + 2))
        .normalize();
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + file, e);
    }
  }
}
