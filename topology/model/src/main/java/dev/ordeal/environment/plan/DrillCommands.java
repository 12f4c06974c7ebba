package dev.ordeal.environment.plan;

import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the faults of a drill are caused and undone.
 *
 * @param file the environment file; commands run in its folder
 * @param hosts the name of each member's machine, as commands know it
 * @param own the user's commands; other allowed faults use those that Ordeal ships
 * @param deadline after which a timer undoes a fault
 * @param limit of each command
 * @param storeHealth URLs to check before each fault; empty if the file does not say
 */
public record DrillCommands(
    Path file,
    Map<String, String> hosts,
    Map<DrillFault, Scripts> own,
    List<String> ssh,
    String unit,
    Duration deadline,
    Duration limit,
    Optional<List<String>> storeHealth) {
  /** For {@code sh -c}. */
  public record Scripts(String run, String undo) {}

  /** Of a valid environment file with {@code existing}; empty for a copy that Ordeal has kept. */
  public static Optional<DrillCommands> read(Path file, Problems problems) {
    return TextFile.read(file, problems)
        .flatMap(text ->
            text.startsWith(KeptPasswords.WITHOUT_COMMANDS)
                    || Files.exists(file.toAbsolutePath().resolveSibling("../run.json"))
                ? problems.none(
                    new Position(file.toString(), 1, 1),
                    "this is the copy of a run or certificate, which cannot start a drill",
                    "name the original file")
                : LocatedYaml.read(file.toString(), text, problems)
                    .flatMap(root -> EnvironmentForm.FILE.read(root, problems))
                    .flatMap(values -> values.get(ExistingForm.EXISTING))
                    .map(values -> ExistingForm.commands(file, values)));
  }
}
