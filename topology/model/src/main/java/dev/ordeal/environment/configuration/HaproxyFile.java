package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sections of a {@code haproxy.cfg} as HAProxy reads them: variables are expanded, only the
 * conditional blocks in force remain, and each proxy knows the {@code defaults} that it inherits.
 */
public final class HaproxyFile {
  private static final Set<String> PROXIES = Set.of("defaults", "listen", "frontend", "backend");
  private static final Set<String> OTHER_KINDS =
      Set.of(
          "global",
          "peers",
          "resolvers",
          "userlist",
          "program",
          "mailers",
          "cache",
          "ring",
          "http-errors",
          "log-forward",
          "log-profile",
          "fcgi-app",
          "crt-store",
          "traces",
          "acme");

  /** HAProxy ignores letters after a unit, as in {@code 30min}. */
  private static final Pattern TIME = Pattern.compile("(\\d{1,12})(?:(us|ms|s|m|h|d)[a-z]*)?");

  private static final Pattern DEFINED = Pattern.compile("defined\\(([^()]*)\\)");
  private static final Pattern OF_BUILD =
      Pattern.compile("(version_\\w+|feature|enabled|ssllib_\\w+)\\(");

  /** A word of a line, without quotes and escapes. */
  public record Word(Position position, String text) {
    /** The word as a time: milliseconds, unless it has a unit. */
    public Optional<Duration> duration() {
      Matcher parts = TIME.matcher(text);
      if (!parts.matches()) {
        return Optional.empty();
      }
      long number = Long.parseLong(parts.group(1));
      return Optional.of(
          switch (parts.group(2) == null ? "ms" : parts.group(2)) {
            case "us" -> Duration.ofMillis(Math.ceilDiv(number, 1000));
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            case "d" -> Duration.ofDays(number);
            default -> Duration.ofMillis(number);
          });
    }

    /** The word written so that HAProxy reads the same text and expands nothing in it. */
    public String quoted() {
      return HaproxyWords.quoted(text);
    }

    /** The word as a whole number that is not negative. */
    public Optional<Integer> number() {
      return text.matches("\\d{1,9}") ? Optional.of(Integer.parseInt(text)) : Optional.empty();
    }
  }

  /** A line that is not empty. */
  public record Line(List<Word> words) {
    public Line {
      words = List.copyOf(words);
    }

    /** A line that stands for one at {@code position}. */
    static Line of(Position position, String... words) {
      return new Line(Stream.of(words).map(text -> new Word(position, text)).toList());
    }

    public Position position() {
      return words.getFirst().position();
    }

    /** The word at {@code index}, if the line is long enough. */
    public Optional<Word> word(int index) {
      return index < words.size() ? Optional.of(words.get(index)) : Optional.empty();
    }

    /** The word at {@code index}; empty if the line is shorter. */
    public String text(int index) {
      return word(index).map(Word::text).orElse("");
    }

    /** Whether the line begins with {@code keywords}. */
    public boolean is(String... keywords) {
      for (int i = 0; i < keywords.length; i++) {
        if (!text(i).equals(keywords[i])) {
          return false;
        }
      }
      return true;
    }

    /** The word after {@code option}, which is searched from {@code index}. */
    public Optional<Word> after(String option, int index) {
      for (int i = index; i + 1 < words.size(); i++) {
        if (text(i).equals(option)) {
          return Optional.of(words.get(i + 1));
        }
      }
      return Optional.empty();
    }

    /** Whether the line has {@code option} at {@code index} or later. */
    public boolean has(String option, int index) {
      return words.stream().skip(index).anyMatch(word -> word.text().equals(option));
    }
  }

  /**
   * A section.
   *
   * @param header the line that begins it
   * @param own its other lines
   * @param defaults the section from which it inherits
   */
  public record Section(Line header, List<Line> own, Optional<Section> defaults) {
    public Position position() {
      return header.position();
    }

    /** The first word of the header, such as {@code listen}. */
    public String kind() {
      return header.text(0);
    }

    /** Empty for {@code global} and for anonymous {@code defaults}. */
    public String name() {
      return header.text(1).equals("from") ? "" : header.text(1);
    }

    /** The lines that it inherits, then its own: the last of several wins. */
    public List<Line> lines() {
      return Stream.concat(defaults.stream().flatMap(each -> each.lines().stream()), own.stream())
          .toList();
    }

    /** The last line that begins with {@code keywords}. */
    public Optional<Line> last(String... keywords) {
      return lines().reversed().stream().filter(line -> line.is(keywords)).findFirst();
    }

    /** Whether {@code option NAME} is in force, unless a later {@code no option NAME} ends it. */
    public boolean hasOption(String name) {
      return lines().reversed().stream()
          .filter(line -> line.is("option", name) || line.is("no", "option", name))
          .findFirst()
          .filter(line -> line.is("option"))
          .isPresent();
    }

    /** The value of {@code timeout NAME}. */
    public Optional<Word> timeout(String name) {
      return last("timeout", name).flatMap(line -> line.word(2));
    }

    /** The lines that name servers; {@link HaproxyServer#of} interprets them. */
    public List<Line> servers() {
      return own.stream().filter(line -> line.is("server") || line.is("server-template")).toList();
    }

    /** Whether it is a {@code defaults}, {@code listen}, {@code frontend} or {@code backend}. */
    public boolean isProxy() {
      return PROXIES.contains(kind());
    }

    /** False for lines before the first section, which HAProxy refuses. */
    boolean isKnown() {
      return isProxy() || OTHER_KINDS.contains(kind());
    }
  }

  /**
   * What a file would need to know about the process that reads it.
   *
   * @param position of the word with the variable, or of the line with the condition
   * @param variable empty for a condition on the version or the build of HAProxy
   */
  record Unknown(Position position, Optional<String> variable, boolean isCondition) {}

  /** The sections of a file, with unknown variables taken as unset. */
  record Reading(List<Section> sections, List<Unknown> unknowns) {}

  private final Map<String, String> variables;
  private final Set<Position> inverted;
  private final Problems problems;
  private final List<Section> sections = new ArrayList<>();
  private final List<Unknown> unknowns = new ArrayList<>();
  private Predicate<String> isCleared = name -> name.startsWith(".");

  private HaproxyFile(Map<String, String> variables, Set<Position> inverted, Problems problems) {
    this.variables = new HashMap<>(variables);
    this.inverted = inverted;
    this.problems = problems;
  }

  /**
   * Reads a file for a process whose environment is unknown.
   *
   * @param inverted the lines whose conditions are to have the opposite value
   */
  static Reading reading(String file, String text, Set<Position> inverted, Problems problems) {
    var reader = new HaproxyFile(Map.of(), inverted, problems);
    reader.add(file, text);
    return new Reading(List.copyOf(reader.sections), List.copyOf(reader.unknowns));
  }

  /**
   * The sections in the order of the file, for a process without environment variables.
   *
   * @param file the name of the file in problems
   */
  public static List<Section> read(String file, String text, Problems problems) {
    return reading(file, text, Set.of(), problems).sections();
  }

  /**
   * The sections of several files, as HAProxy reads those of its {@code -f} options.
   *
   * @param texts the text of a file; empty if it cannot be read, which is noted as a problem
   * @param variables the environment of the process; {@code HAPROXY_STARTUP_VERSION} decides
   *     conditions on the version
   */
  public static List<Section> read(
      List<String> files,
      Function<String, Optional<String>> texts,
      Map<String, String> variables,
      Problems problems) {
    var reader = new HaproxyFile(variables, Set.of(), problems);
    for (String file : files) {
      texts
          .apply(file)
          .ifPresentOrElse(
              text -> reader.add(file, text),
              () ->
                  problems.add(
                      new Position(file, 1, 1),
                      "could not read the file",
                      "check its path and permissions"));
    }
    return List.copyOf(reader.sections);
  }

  private void add(String file, String text) {
    var conditions = new HaproxyConditions(variables, inverted, problems);
    int number = 0;
    for (String written : text.lines().toList()) {
      var start = new Position(file, ++number, 1);
      List<Word> unset = new ArrayList<>();
      var line =
          new Line(
              HaproxyWords.split(start, written, name -> value(name, start), unset::add, problems));
      if (line.words().isEmpty()) {
        continue;
      }
      noteUnknownCondition(line, unset);
      if (conditions.admit(line)) {
        unset.stream()
            .filter(name -> !isCleared.test(name.text()))
            .forEach(name ->
                unknowns.add(new Unknown(name.position(), Optional.of(name.text()), false)));
        if (!line.text(0).isEmpty()) {
          add(line);
        }
      }
    }
    conditions.end();
  }

  private void noteUnknownCondition(Line line, List<Word> unset) {
    String condition = HaproxyConditions.condition(line);
    Optional<String> variable =
        Stream.concat(
                unset.stream().map(Word::text),
                DEFINED.matcher(condition).results().map(found -> found.group(1)))
            .filter(name -> !variables.containsKey(name) && !isCleared.test(name))
            .findFirst();
    boolean isCondition = line.is(".if") || line.is(".elif");
    if (isCondition && (variable.isPresent() || OF_BUILD.matcher(condition).find())) {
      unknowns.add(new Unknown(line.position(), variable, true));
    }
  }

  private Optional<String> value(String variable, Position line) {
    return switch (variable) {
      case ".LINE" -> Optional.of(Integer.toString(line.line()));
      case ".FILE" -> Optional.of("haproxy.cfg");
      case ".SECTION" -> sections.reversed().stream().findFirst().map(Section::name);
      default -> Optional.ofNullable(variables.get(variable));
    };
  }

  private void add(Line line) {
    if (PROXIES.contains(line.text(0))) {
      sections.add(new Section(line, new ArrayList<>(), defaults(line)));
    } else if (OTHER_KINDS.contains(line.text(0)) || sections.isEmpty()) {
      sections.add(new Section(line, new ArrayList<>(), Optional.empty()));
    } else {
      sections.getLast().own().add(line);
      if (sections.getLast().kind().equals("global")) {
        changeVariables(line);
      }
    }
  }

  /** A proxy inherits from the latest {@code defaults}, unless it names one. */
  private Optional<Section> defaults(Line header) {
    Stream<Section> earlier =
        sections.reversed().stream().filter(section -> section.kind().equals("defaults"));
    Optional<Word> from = header.after("from", 1);
    if (from.isEmpty()) {
      return header.is("defaults") ? Optional.empty() : earlier.findFirst();
    }
    return earlier
        .filter(section -> section.name().equals(from.get().text()))
        .findFirst()
        .or(() ->
            problems.none(
                from.get().position(),
                "there is no `defaults` section named `" + from.get().text() + "`",
                "declare it before this line"));
  }

  private void changeVariables(Line line) {
    List<String> names = line.words().stream().skip(1).map(Word::text).toList();
    switch (line.text(0)) {
      case "setenv" -> variables.put(line.text(1), line.text(2));
      case "presetenv" -> variables.putIfAbsent(line.text(1), line.text(2));
      case "unsetenv" -> {
        names.forEach(variables::remove);
        isCleared = isCleared.or(names::contains);
      }
      case "resetenv" -> {
        variables.keySet().retainAll(names);
        isCleared = isCleared.or(name -> !names.contains(name));
      }
      default -> {}
    }
  }

  /** The sections that have servers. */
  public static Stream<Section> withServers(List<Section> sections) {
    return sections.stream().filter(section -> section.isProxy() && !section.servers().isEmpty());
  }
}
