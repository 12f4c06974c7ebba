package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * A user's command that creates a data directory: a bootstrap method, or one of {@code
 * create_replica_methods}.
 *
 * @param name of the section that describes it
 * @param command as written; {@link #commandLine} splits it
 * @param noParameters whether the agent adds no arguments
 * @param keepData whether the content of the data directory is kept for the command
 * @param noLeader whether it works without a running member
 * @param keepExistingRecoveryConf whether the command writes the recovery parameters itself
 * @param recoveryConf recovery parameters for the first start
 * @param arguments the keys that Patroni passes on, as {@code --key=value}
 */
public record CustomMethod(
    String name,
    String command,
    boolean noParameters,
    boolean keepData,
    boolean noLeader,
    boolean keepExistingRecoveryConf,
    SortedMap<String, String> recoveryConf,
    List<String> arguments) {
  /** The keys that Patroni does not pass to the command of a bootstrap method. */
  private static final Set<String> OWN_OF_BOOTSTRAP =
      Set.of(
          "command",
          "no_params",
          "keep_existing_recovery_conf",
          "recovery_conf",
          "scope",
          "datadir");

  /** Those of a replica method, without and with {@code no_params}. */
  private static final Set<String> OWN_OF_REPLICA =
      Set.of("command", "scope", "role", "datadir", "connstring");

  private static final Set<String> OWN_WITHOUT_PARAMETERS =
      Set.of("command", "no_params", "no_leader", "no_master", "keep_data");

  public CustomMethod {
    arguments = List.copyOf(arguments);
  }

  /** One of {@code create_replica_methods}; its default command is its name. */
  static CustomMethod ofReplica(String name, Section section) {
    boolean bare = section.value("no_params").flatMap(LenientValues::truth).orElse(false);
    return of(
        name,
        section,
        section.text("command", name),
        bare ? OWN_WITHOUT_PARAMETERS : OWN_OF_REPLICA);
  }

  /** A bootstrap method; empty without a command. */
  static Optional<CustomMethod> ofBootstrap(String name, Section section) {
    return section.text("command").map(command -> of(name, section, command, OWN_OF_BOOTSTRAP));
  }

  /** Scripts that were written for Patroni expect Python's spelling of a boolean. */
  private static String argument(Object value) {
    if (value instanceof Boolean truth) {
      return truth ? "True" : "False";
    }
    return LenientValues.text(value);
  }

  private static CustomMethod of(String name, Section section, String command, Set<String> own) {
    List<String> arguments = new ArrayList<>();
    section
        .values()
        .forEach((key, value) -> {
          if (!own.contains(key)) {
            arguments.add("--" + key + "=" + argument(value));
          }
        });
    return new CustomMethod(
        name,
        command,
        section.truth("no_params", false),
        section.truth("keep_data", false),
        section.truth("no_leader", section.truth("no_master", false)),
        section.truth("keep_existing_recovery_conf", false),
        section.textsByName("recovery_conf"),
        arguments);
  }

  /**
   * The command with its arguments.
   *
   * @param own the agent's arguments, which {@code no_params} omits
   */
  public List<String> commandLine(List<String> own) {
    List<String> commandLine = new ArrayList<>(ShellWords.of(command));
    commandLine.addAll(arguments);
    if (!noParameters) {
      commandLine.addAll(own);
    }
    return commandLine;
  }
}
