package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The conditional blocks of an HAProxy configuration, from {@code .if} to {@code .endif}. */
final class HaproxyConditions {
  /** HAProxy sets this variable itself. The default is the version in Ordeal's image. */
  private static final String VERSION_VARIABLE = "HAPROXY_STARTUP_VERSION";

  static final String VERSION = "3.0.11";
  private static final String OPENSSL_VERSION = "3.5.0";

  /** Those of Debian's build that configurations ask for. */
  private static final Set<String> FEATURES =
      Set.of(
          "EPOLL", "POLL", "THREAD", "OPENSSL", "LUA", "PCRE2", "PROMEX", "QUIC", "SLZ", "SYSTEMD");

  private static final Pattern TERM =
      Pattern.compile("(?<number>-?\\d+)|(?<predicate>\\w+)\\((?<arguments>[^()]*)\\)");
  private static final int DEEPEST = 100;

  private enum Branch {
    TAKEN,
    NOT_YET_TAKEN,
    PASSED
  }

  private record Block(Position position, Branch branch) {}

  private final Map<String, String> variables;
  private final Set<Position> inverted;
  private final Problems problems;
  private final Deque<Block> blocks = new ArrayDeque<>();

  /**
   * @param variables the environment, which may change while the file is read
   * @param inverted the lines whose conditions are to have the opposite value
   */
  HaproxyConditions(Map<String, String> variables, Set<Position> inverted, Problems problems) {
    this.inverted = inverted;
    this.variables = variables;
    this.problems = problems;
  }

  /** Takes the next line of the file; true if it is a directive that is in force. */
  boolean admit(Line line) {
    switch (line.text(0)) {
      case ".if" ->
          blocks.push(new Block(line.position(), isActive() ? branch(line) : Branch.PASSED));
      case ".elif", ".else", ".endif" -> continueBlock(line);
      case ".alert" -> {
        if (isActive()) {
          problems.add(
              line.position(),
              "HAProxy stops at this `.alert`: " + line.text(1),
              "it would refuse to start; correct the condition that leads here");
        }
      }
      case ".diag", ".notice", ".warning" -> {}
      default -> {
        return isActive();
      }
    }
    return false;
  }

  /** Notes a block that is still open at the end of a file. */
  void end() {
    if (!blocks.isEmpty()) {
      problems.add(blocks.getFirst().position(), "`.if` without `.endif`", "close the block");
    }
  }

  private void continueBlock(Line line) {
    if (blocks.isEmpty()) {
      problems.add(line.position(), "`" + line.text(0) + "` without `.if`", "remove it");
      return;
    }
    Block block = blocks.pop();
    if (!line.is(".endif")) {
      Branch next = block.branch() == Branch.NOT_YET_TAKEN ? branch(line) : Branch.PASSED;
      blocks.push(new Block(block.position(), next));
    }
  }

  private boolean isActive() {
    return blocks.isEmpty() || blocks.getFirst().branch() == Branch.TAKEN;
  }

  /** The condition of {@code line}; empty if it has none. */
  static String condition(Line line) {
    return line.is(".if") || line.is(".elif")
        ? line.words().stream().skip(1).map(Word::text).collect(Collectors.joining(" "))
        : "";
  }

  private Branch branch(Line line) {
    String text = condition(line);
    try {
      return line.is(".else") || new Expression(text).value() != inverted.contains(line.position())
          ? Branch.TAKEN
          : Branch.NOT_YET_TAKEN;
    } catch (IllegalArgumentException invalid) {
      problems.add(
          line.position(),
          "invalid condition `" + text + "`",
          "use a number, or predicates such as defined(NAME) with !, && and ||");
      return Branch.PASSED;
    }
  }

  /** One condition; its methods throw IllegalArgumentException if it is invalid. */
  private final class Expression {
    private String rest;

    Expression(String text) {
      rest = text.strip();
    }

    boolean value() {
      boolean value = !rest.isEmpty() && any(0);
      require(rest.isEmpty());
      return value;
    }

    private boolean any(int depth) {
      boolean value = all(depth);
      while (skip("||")) {
        value |= all(depth);
      }
      return value;
    }

    private boolean all(int depth) {
      boolean value = term(depth);
      while (skip("&&")) {
        value &= term(depth);
      }
      return value;
    }

    private boolean term(int depth) {
      require(depth < DEEPEST);
      if (skip("!")) {
        return !term(depth + 1);
      }
      if (skip("(")) {
        boolean value = any(depth + 1);
        require(skip(")"));
        return value;
      }
      Matcher term = TERM.matcher(rest);
      require(term.lookingAt());
      skip(term.group());
      return term.group("number") == null
          ? predicate(term.group("predicate"), term.group("arguments").split(",", -1))
          : !term.group("number").matches("-?0+");
    }

    private boolean predicate(String name, String[] arguments) {
      require(arguments.length == (name.startsWith("str") ? 2 : 1));
      String first = arguments[0];
      String version = variables.getOrDefault(VERSION_VARIABLE, VERSION);
      return switch (name) {
        case "defined" -> variables.containsKey(first);
        case "streq" -> first.equals(arguments[1]);
        case "strneq" -> !first.equals(arguments[1]);
        case "strstr" -> first.contains(arguments[1]);
        case "feature", "enabled" -> FEATURES.contains(first);
        case "version_atleast" -> isAtLeast(version, first);
        case "version_before" -> !isAtLeast(version, first);
        case "openssl_version_atleast" -> isAtLeast(OPENSSL_VERSION, first);
        case "openssl_version_before" -> !isAtLeast(OPENSSL_VERSION, first);
        case "ssllib_name_startswith" -> "OpenSSL".startsWith(first);
        default -> throw new IllegalArgumentException(name);
      };
    }

    private boolean skip(String token) {
      boolean found = rest.startsWith(token);
      if (found) {
        rest = rest.substring(token.length()).stripLeading();
      }
      return found;
    }
  }

  private static void require(boolean valid) {
    if (!valid) {
      throw new IllegalArgumentException();
    }
  }

  private static boolean isAtLeast(String version, String least) {
    return Arrays.compare(numbers(version), numbers(least)) >= 0;
  }

  /** {@code 2.8-dev1} counts as 2.8. */
  private static int[] numbers(String version) {
    return Arrays.stream(version.replaceFirst("[^\\d.].*", "").split("\\.", -1))
        .mapToInt(Integer::parseInt)
        .toArray();
  }
}
