package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.policy.model.DynamicSettings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parameters that make a server a replica. Pure. */
public final class RecoveryParameters {
  /** All parameters that control recovery. */
  public static final Set<String> NAMES =
      Set.of(
          "primary_conninfo",
          "primary_slot_name",
          "restore_command",
          "archive_cleanup_command",
          "recovery_end_command",
          "recovery_min_apply_delay",
          "recovery_target",
          "recovery_target_action",
          "recovery_target_inclusive",
          "recovery_target_lsn",
          "recovery_target_name",
          "recovery_target_time",
          "recovery_target_timeline",
          "recovery_target_xid",
          "promote_trigger_file");

  private static final List<String> TARGETS =
      List.of(
          "recovery_target",
          "recovery_target_lsn",
          "recovery_target_name",
          "recovery_target_time",
          "recovery_target_xid");

  private static final Pattern NAME = Pattern.compile("\\s*([A-Za-z_]+)\\s*=?.*");

  private RecoveryParameters() {}

  /**
   * The server to stream from.
   *
   * @param slot the replication slot for this node there
   */
  public record Source(HostAndPort address, Optional<String> slot) {}

  /**
   * The recovery parameters of a replica.
   *
   * @param source empty if it does not stream
   * @param user for the replication connection
   * @param passwordFile that contains the user's password
   * @param memberName sent to the source as application_name, which synchronous replication relies
   *     on
   * @param majorVersion of the server, 13 or more
   */
  public static SortedMap<String, String> of(
      DynamicSettings settings,
      Optional<Source> source,
      ServerUser user,
      Path passwordFile,
      String memberName,
      String database,
      int majorVersion) {
    SortedMap<String, String> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    parameters.putAll(settings.postgresql().recoveryParameters());
    parameters.put(
        "primary_conninfo",
        source
            .map(each ->
                ConnectionStrings.text(
                    connectionOptions(
                        each.address(), user, passwordFile, memberName, database, majorVersion)))
            .orElse(""));
    parameters.put(
        "primary_slot_name",
        source.filter(each -> settings.slots().used()).flatMap(Source::slot).orElse(""));
    return parameters;
  }

  /**
   * The values with which a replica follows the latest timeline to its end. They are PostgreSQL's
   * defaults, and a running server can neither change them nor have them removed from its files.
   */
  public static SortedMap<String, String> withoutTarget() {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put("recovery_target_timeline", "latest");
    TARGETS.forEach(target -> parameters.put(target, ""));
    return parameters;
  }

  /**
   * The recovery parameters of a cluster that is created from a backup. By PostgreSQL's default it
   * would pause at its target and never accept writes.
   *
   * @param written {@code recovery_conf} of the bootstrap method; other parameters are ignored
   */
  public static SortedMap<String, String> ofBootstrap(SortedMap<String, String> written) {
    SortedMap<String, String> parameters = new TreeMap<>(written);
    parameters.keySet().retainAll(NAMES);
    parameters.putIfAbsent("recovery_target_action", "promote");
    return parameters;
  }

  /**
   * The text of {@code postgresql.auto.conf} without the parameters that would override the
   * agent's.
   *
   * @param others that the agent sets besides those for recovery, in lower case
   */
  public static String dropFrom(String autoConfiguration, Set<String> others) {
    return autoConfiguration
        .lines()
        .filter(line -> !setsAny(line, NAMES) && !setsAny(line, others))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private static boolean setsAny(String line, Collection<String> names) {
    Matcher name = NAME.matcher(line);
    return name.matches() && names.contains(name.group(1).toLowerCase(Locale.ROOT));
  }

  private static SequencedMap<String, String> connectionOptions(
      HostAndPort address,
      ServerUser user,
      Path passwordFile,
      String memberName,
      String database,
      int majorVersion) {
    SequencedMap<String, String> options = new LinkedHashMap<>();
    options.put("dbname", database);
    user.username().ifPresent(name -> options.put("user", name));
    options.put("passfile", passwordFile.toString());
    options.put("host", address.host());
    options.put("port", String.valueOf(address.port()));
    if (address.host().contains(",")) {
      options.put(ConnectionStrings.WHICH_SERVER, "read-write");
    }
    options.put("sslmode", "prefer");
    options.put("application_name", memberName);
    options.put("gssencmode", "prefer");
    options.put("channel_binding", "prefer");
    ConnectionStrings.endWithPeer(options);
    options.putAll(user.options());
    if (majorVersion < 17) {
      options.remove("sslnegotiation");
    }
    if (majorVersion < 14) {
      options.remove("sslcrldir");
    }
    return options;
  }
}
