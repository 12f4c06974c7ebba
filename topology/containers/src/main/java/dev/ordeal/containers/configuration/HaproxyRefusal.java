package dev.ordeal.containers.configuration;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.yaml.Position;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the log of an HAProxy that refused a user's file into a message about that file. */
public final class HaproxyRefusal {
  private static final Pattern ALERT =
      Pattern.compile("\\[ALERT] +\\(\\d+\\) : (?:config : )?(?:parsing )?(.*)");
  private static final Pattern PLACE =
      Pattern.compile("\\[?/etc/haproxy/haproxy\\.cfg:(\\d{1,9})]?( ?: )?");
  private static final Pattern SECTION =
      Pattern.compile("(?i)(?:proxy|backend|frontend) '([^']+)'");

  private HaproxyRefusal() {}

  /** HAProxy's first alert, at the user's line; empty if {@code log} has none. */
  public static Optional<UnsupportedProject> in(String log, ImportedHaproxyConfiguration file) {
    Matcher alert = ALERT.matcher(log);
    if (!alert.find()) {
      return Optional.empty();
    }
    String message = alert.group(1);
    Matcher place = PLACE.matcher(message);
    Matcher section = SECTION.matcher(message);
    Optional<Position> position =
        place.find()
            ? file.origin(Integer.parseInt(place.group(1)))
            : section.find() ? file.origin(section.group(1)) : Optional.empty();
    String reason =
        place
            .replaceAll(found ->
                found.start() == 0
                    ? ""
                    : file.origin(Integer.parseInt(found.group(1)))
                        .map(origin ->
                            "line " + origin.line() + (found.group(2) == null ? "" : ": "))
                        .orElse(""))
            .strip()
            .replaceFirst("\\.$", "");
    return Optional.of(
        new UnsupportedProject(
            position.orElseGet(file::position),
            "HAProxy refuses this configuration: " + reason,
            ""));
  }
}
