package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A server of a section, with the options that are in force for it.
 *
 * @param line its {@code server} or {@code server-template} line
 * @param options the words of the {@code default-server} lines before it, then its own
 */
public record HaproxyServer(String name, HaproxyAddress address, Line line, List<Word> options) {
  static final Duration USUAL_INTERVAL = Duration.ofSeconds(2);
  static final int USUAL_FALL = 3;
  static final int USUAL_RISE = 2;
  private static final int MOST_SLOTS = 99;
  private static final Pattern RANGE = Pattern.compile("(?:(\\d{1,4})-)?(\\d{1,4})");

  public HaproxyServer {
    options = List.copyOf(options);
  }

  /** The servers of {@code section} in their order; a template gives one for each of its slots. */
  public static List<HaproxyServer> of(Section section) {
    List<HaproxyServer> servers = new ArrayList<>();
    List<Word> defaults = new ArrayList<>();
    for (Line line : section.lines()) {
      List<Word> own = line.words().stream().skip(firstOption(line)).toList();
      if (line.is("default-server")) {
        defaults.addAll(own);
      } else if (line.is("server") || line.is("server-template")) {
        List<Word> options = new ArrayList<>(defaults);
        options.addAll(own);
        var address = HaproxyAddress.of(line.text(firstOption(line) - 1));
        names(line).forEach(name -> servers.add(new HaproxyServer(name, address, line, options)));
      }
    }
    return servers;
  }

  /** Whether {@code line} declares servers or their defaults. */
  public static boolean hasOptions(Line line) {
    return line.text(0).matches("server|server-template|default-server");
  }

  /** The index of the first option of a line that declares servers or their defaults. */
  public static int firstOption(Line line) {
    return line.is("default-server") ? 1 : line.is("server-template") ? 4 : 3;
  }

  private static List<String> names(Line line) {
    Matcher range = RANGE.matcher(line.text(2));
    if (line.is("server") || !range.matches()) {
      return List.of(line.text(1));
    }
    int first = range.group(1) == null ? 1 : Integer.parseInt(range.group(1));
    return IntStream.rangeClosed(first, Integer.parseInt(range.group(2)))
        .limit(MOST_SLOTS)
        .mapToObj(number -> line.text(1) + number)
        .toList();
  }

  /** Whether both come from the same line and slot, whatever options were removed from them. */
  boolean isSameAs(HaproxyServer other) {
    return name.equals(other.name) && line.position().equals(other.line.position());
  }

  /** Whether its line has an IP address, or a name with a prefix such as {@code ipv4@}. */
  public boolean hasAddressFamily() {
    return line.text(firstOption(line) - 1).contains("@")
        || address.host().matches("[\\d.]+|.*:.*");
  }

  /** The value of an option; the last one counts. */
  public Optional<Word> option(String name) {
    int index = lastIndex(name);
    return index >= 0 && index + 1 < options.size()
        ? Optional.of(options.get(index + 1))
        : Optional.empty();
  }

  /** Whether an option is given, and no later {@code no-NAME} or {@code enabled} cancels it. */
  public boolean has(String name) {
    return lastIndex(name) > lastIndex(name.equals("disabled") ? "enabled" : "no-" + name);
  }

  private int lastIndex(String name) {
    return options.stream().map(Word::text).toList().lastIndexOf(name);
  }

  /** Whether it has health checks. Without them it is always up. */
  public boolean isChecked() {
    return has("check");
  }

  /** {@code inter}, or HAProxy's default. */
  public Duration interval() {
    return option("inter").flatMap(Word::duration).orElse(USUAL_INTERVAL);
  }

  /** {@code fastinter}, or the interval. */
  public Duration intervalWhileChanging() {
    return option("fastinter").flatMap(Word::duration).orElseGet(this::interval);
  }

  /** {@code downinter}, or the interval. */
  public Duration intervalWhileDown() {
    return option("downinter").flatMap(Word::duration).orElseGet(this::interval);
  }

  /** {@code fall}, or HAProxy's default. */
  public int fall() {
    return option("fall").flatMap(Word::number).orElse(USUAL_FALL);
  }

  /** {@code rise}, or HAProxy's default. */
  public int rise() {
    return option("rise").flatMap(Word::number).orElse(USUAL_RISE);
  }

  /** Whether its sessions are closed when it is marked down. */
  public boolean shutsSessionsDown() {
    return option("on-marked-down")
        .filter(action -> action.text().equals("shutdown-sessions"))
        .isPresent();
  }
}
