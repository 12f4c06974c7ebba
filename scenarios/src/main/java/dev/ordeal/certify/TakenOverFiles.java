package dev.ordeal.certify;

import dev.ordeal.certificate.FileKind;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The configuration files, such as {@code patroni.yml}, from which an environment takes its
 * settings. They may hold passwords, so a certificate has only their hashes: in the comments of the
 * text with the settings that were taken over.
 */
public final class TakenOverFiles {
  /** The end of the name of that text. */
  static final String SUFFIX = "-taken-over.yaml";

  private static final Pattern HASH =
      Pattern.compile("(?m)^# With the settings of (.+), SHA-256 ([0-9a-f]{64})$");

  private TakenOverFiles() {}

  /**
   * A configuration file as it was read.
   *
   * @param path from the folder of the environment file
   */
  public record Hashed(String path, String sha256) {}

  /** Whether {@code file} is a text with settings, and not a file of the user's. */
  public static boolean areIn(TestedFile file) {
    return file.kind() == FileKind.CONFIGURATION && file.path().endsWith(SUFFIX);
  }

  /** Whether both are texts with settings that come from the same configuration files. */
  static boolean areSameIn(TestedFile one, TestedFile other) {
    return areIn(one)
        && areIn(other)
        && !origins(one).isEmpty()
        && origins(one).equals(origins(other));
  }

  private static List<String> origins(TestedFile file) {
    return HASH.matcher(file.text()).results().map(MatchResult::group).toList();
  }

  /**
   * The configuration files that {@code environment} names.
   *
   * @param files all files of the certificate
   */
  public static List<Hashed> of(TestedFile environment, List<TestedFile> files) {
    String name = environment.path().replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", SUFFIX);
    List<MatchResult> hashes =
        files.stream()
            .filter(file -> areIn(file) && file.path().endsWith(name))
            .flatMap(file -> HASH.matcher(file.text()).results())
            .toList();
    List<Hashed> hashed = new ArrayList<>();
    Optional<LocatedNode> root =
        LocatedYaml.read(environment.path(), environment.text(), new Problems());
    for (String group : List.of("agent", "proxy")) {
      if (root.flatMap(node -> node.at(group + "." + ImportedFiles.KEY)).orElse(null)
          instanceof LocatedNode.Scalar written) {
        String path = written.text().strip();
        hashes.stream()
            .filter(hash -> hash.group(1).equals(path.replaceFirst(".*/", "")))
            .findFirst()
            .ifPresent(hash -> hashed.add(new Hashed(path, hash.group(2))));
      }
    }
    return hashed;
  }
}
