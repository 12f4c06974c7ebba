package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.postgres.process.PostgresTool;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks parameter values that prevent the server from starting, such as an unknown time zone; only
 * the server can validate them all. Each is omitted until another value is configured.
 */
final class RefusedParameters {
  private static final Logger LOG = LoggerFactory.getLogger("patroni");
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Every error about a parameter contains its name in this form. */
  private static final Pattern NAME = Pattern.compile(" parameter \"([^\"]+)\"");

  private final ServerSettings settings;
  private volatile Map<String, String> refused = Map.of();

  RefusedParameters(ServerSettings settings) {
    this.settings = settings;
  }

  /** Returns the parameters without the rejected values. */
  SortedMap<String, String> omitRejectedFrom(SortedMap<String, String> written) {
    SortedMap<String, String> accepted = new TreeMap<>(written);
    refused.forEach((name, value) -> accepted.remove(name, value));
    return accepted;
  }

  /**
   * Lets the server check its files without starting and records the rejected values.
   *
   * @param written the parameters written by the agent
   * @param commandLine the server's arguments
   * @return whether the agent wrote any of them; it does not change other files
   */
  boolean find(SortedMap<String, String> written, List<String> commandLine) {
    Set<String> rejectedNames = rejectedNames(commandLine);
    Map<String, String> updated = new TreeMap<>(refused);
    written.forEach((name, value) -> {
      if (rejectedNames.contains(name.toLowerCase(Locale.ROOT))) {
        LOG.warn(
            "parameter {} is ignored: PostgreSQL does not start with the value `{}`; correct it",
            name,
            value);
        updated.put(name, value);
      }
    });
    boolean changed = !updated.equals(refused);
    refused = updated;
    return changed;
  }

  private Set<String> rejectedNames(List<String> commandLine) {
    List<String> command = settings.command("postgres", "-D", settings.dataDirectory().toString());
    command.addAll(commandLine);
    // The errors are parsed, but the configuration may select another language.
    command.add("--lc_messages=C");
    command.add("-C");
    command.add("port");
    Set<String> names = new TreeSet<>();
    try {
      PostgresTool.Result result = PostgresTool.run(command, Map.of(), LIMIT);
      if (!result.ok()) {
        Matcher name = NAME.matcher(result.output());
        while (name.find()) {
          names.add(name.group(1).toLowerCase(Locale.ROOT));
        }
      }
    } catch (PortFailure e) {
      LOG.warn(
          "could not determine why PostgreSQL failed to start: {}; see the server log",
          e.getMessage());
    }
    return names;
  }
}
