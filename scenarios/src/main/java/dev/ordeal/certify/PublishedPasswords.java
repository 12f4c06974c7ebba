package dev.ordeal.certify;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.List;

/**
 * Finds passwords that a certificate would publish. A certificate contains the environment file,
 * and is published. So the file of a Compose environment may refer to passwords, but must not
 * contain them.
 */
public final class PublishedPasswords {
  private PublishedPasswords() {}

  /** Notes each password that a certificate of {@code sets} would publish. */
  public static void check(List<TrialSet> sets, Problems problems) {
    for (TrialSet set : sets) {
      TestedFiles.environment(set)
          .flatMap(file -> LocatedYaml.read(file.path(), file.text(), new Problems()))
          .ifPresent(root ->
              EnvironmentReader.plainPasswords(root)
                  .forEach(place ->
                      problems.add(
                          place,
                          "this password would be published in the certificate",
                          "use `${NAME}` to read it from a variable, or `{ file: ... }`")));
    }
  }
}
