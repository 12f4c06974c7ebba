package dev.ordeal.analysis;

import dev.ordeal.evidence.RunLogs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An error or warning in a member's log, with its repetitions; these may differ in their numbers.
 *
 * @param text of its first occurrence, from its severity on
 */
public record LoggedError(String member, Writer writer, String text, int count) {
  /** The programs that share the log of a node, as far as the format of a line tells them apart. */
  public enum Writer {
    /**
     * Such as {@code pg_rewind}. Patroni runs {@code pg_waldump} to find the end of WAL by its
     * error.
     */
    TOOL("\\b(?:pg_(?!waldump)\\w{1,20}|initdb): (?:error|fatal): "),
    SERVER("\\b(?:PANIC|FATAL|ERROR|WARNING):  (?=\\S)"),
    POOLER("(?<=\\d\\] )(?:FATAL|ERROR|WARNING) (?=\\S)"),
    /**
     * HAProxy's record of a session that the other side refused or closed: {@code primary/node1
     * 1/-1/0 0 SC}.
     */
    PROXY_SESSION("(?<= )[\\w.-]++/[\\w.-]++ [-+\\d/]++ \\d++ S[CD](?= )"),
    /** Agents, stores, proxies and applications. */
    OTHER(
        "\\[?\\b(?:CRITICAL|SEVERE|FATAL|ALERT|ERROR|WARN(?:ING)?)\\b|(?<![\\w.])[\\w.]{0,100}(?:Exception|Error):"
            + " |(?i:level\"?[:=]\"?(?:warn|error|fatal|panic)|^(?:error|fatal|panic)\\b)");

    private final Pattern severity;

    Writer(String severity) {
      this.severity = Pattern.compile(severity);
    }
  }

  /** What every start and stop causes, and HAProxy's warning about a recovery. */
  private static final Pattern ROUTINE =
      Pattern.compile(
          "the database system is |due to administrator command|specified neither"
              + " \"primary_conninfo\"| is UP\\b");

  private static final Pattern JSON_MESSAGE =
      Pattern.compile("\"(?:msg|message|error)\":\"([^\"]*)");
  private static final Pattern NUMBER = Pattern.compile("\\b\\p{XDigit}++\\b|\\d++");
  private static final int MOST_READ = 1_000;
  private static final int MOST_QUOTED = 240;

  /** The errors of a period, in the order of their first occurrence. */
  public static List<LoggedError> in(RunLogs logs, String member, long fromNs, long toNs) {
    Map<String, LoggedError> byShape = new LinkedHashMap<>();
    logs.read(
        member,
        line -> {
          if (fromNs <= line.atNs() && line.atNs() <= toNs) {
            of(member, shortened(line.text(), MOST_READ))
                .ifPresent(error ->
                    byShape.merge(
                        error.shape(),
                        error,
                        (first, _) ->
                            new LoggedError(member, first.writer, first.text, first.count + 1)));
          }
        });
    return List.copyOf(byShape.values());
  }

  private static Optional<LoggedError> of(String member, String line) {
    for (Writer writer : Writer.values()) {
      Matcher severity = writer.severity.matcher(line);
      if (severity.find() && (writer == Writer.TOOL || !ROUTINE.matcher(line).find())) {
        String json =
            JSON_MESSAGE
                .matcher(line.startsWith("{") ? line : "")
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining(": "));
        String text = json.isEmpty() ? line.substring(severity.start()) : json;
        return Optional.of(
            new LoggedError(
                member,
                writer,
                shortened(text.replaceAll("[\\s\\p{Cc}]+", " ").strip(), MOST_QUOTED),
                1));
      }
    }
    return Optional.empty();
  }

  /** Sessions to different servers are different errors. */
  private String shape() {
    return (writer == Writer.PROXY_SESSION ? text.split(" ", 2)[0] : "")
        + NUMBER.matcher(text).replaceAll("0");
  }

  private static String shortened(String text, int length) {
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length)) + "…";
  }
}
