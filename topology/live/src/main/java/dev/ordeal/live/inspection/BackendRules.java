package dev.ordeal.live.inspection;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import dev.ordeal.environment.configuration.HaproxyServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Follows the {@code use_backend} rules of an HAProxy frontend for a client of one port, in a
 * healthy cluster. Conditions on the port and on the number of usable servers are evaluated; any
 * other condition that matters leaves the backend unknown.
 */
record BackendRules(List<Section> sections, Section frontend, int port) {
  /** Ordered so that AND is the minimum and OR the maximum. */
  private enum Truth {
    NO,
    UNKNOWN,
    YES;

    static final BinaryOperator<Truth> AND = BinaryOperator.minBy(Truth::compareTo);
    static final BinaryOperator<Truth> OR = BinaryOperator.maxBy(Truth::compareTo);

    static Truth of(boolean value) {
      return value ? YES : NO;
    }

    Truth negatedIf(boolean negated) {
      return negated && this != UNKNOWN ? of(this == NO) : this;
    }
  }

  /** Every backend that a rule of {@code frontend} names. */
  static Stream<Section> all(List<Section> sections, Section frontend) {
    return frontend.lines().stream()
        .filter(line -> line.is("use_backend") || line.is("default_backend"))
        .flatMap(line -> named(sections, line.text(1)).stream());
  }

  private static Optional<Section> named(List<Section> sections, String name) {
    return sections.stream()
        .filter(section -> List.of("backend", "listen").contains(section.kind()))
        .filter(section -> section.name().equals(name))
        .findFirst();
  }

  Optional<Section> backend() {
    for (Line rule : frontend.own()) {
      if (rule.is("use_backend")) {
        Truth applies =
            rule.words().size() < 3
                ? Truth.YES
                : condition(words(rule, 3)).negatedIf(rule.text(2).equals("unless"));
        if (applies != Truth.NO) {
          return named(sections, rule.text(1)).filter(_ -> applies == Truth.YES);
        }
      }
    }
    return frontend
        .last("default_backend")
        .flatMap(line -> named(sections, line.text(1)))
        .or(() -> Optional.of(frontend).filter(own -> own.kind().equals("listen")));
  }

  private Truth condition(List<String> words) {
    Truth any = Truth.NO;
    Truth all = Truth.YES;
    boolean negated = false;
    List<String> rest = new ArrayList<>(words);
    while (!rest.isEmpty()) {
      String word = rest.removeFirst();
      if (word.equals("||") || word.equalsIgnoreCase("or")) {
        any = Truth.OR.apply(any, all);
        all = Truth.YES;
        continue;
      }
      negated ^= word.startsWith("!");
      String term = word.replaceFirst("^!", "");
      if (!term.isEmpty()) {
        Truth value = term.equals("{") ? anonymous(rest) : acl(term);
        all = Truth.AND.apply(all, value.negatedIf(negated));
        negated = false;
      }
    }
    return Truth.OR.apply(any, all);
  }

  /** Takes the words up to the closing brace from {@code rest}. */
  private Truth anonymous(List<String> rest) {
    List<String> inside = rest.stream().takeWhile(word -> !word.equals("}")).toList();
    rest.subList(0, Math.min(rest.size(), inside.size() + 1)).clear();
    return test(inside);
  }

  private Truth acl(String name) {
    return frontend.lines().stream()
        .filter(line -> line.is("acl", name))
        .map(line -> test(words(line, 2)))
        .reduce(Truth.OR)
        .orElse(Truth.UNKNOWN);
  }

  /** A sample, then numbers with an optional operator before them. */
  private Truth test(List<String> words) {
    Optional<Integer> sample = words.stream().findFirst().flatMap(this::sample);
    if (sample.isEmpty()) {
      return Truth.UNKNOWN;
    }
    Truth matches = Truth.NO;
    String operator = "eq";
    for (String word : words.subList(1, words.size())) {
      if (word.matches("eq|lt|le|gt|ge")) {
        operator = word;
      } else if (word.matches("\\d{1,9}")) {
        Truth match = Truth.of(compare(sample.get(), operator, Integer.parseInt(word)));
        matches = Truth.OR.apply(matches, match);
      } else {
        return Truth.UNKNOWN;
      }
    }
    return matches;
  }

  /** A backend is assumed to have a usable server for each replica. */
  private Optional<Integer> sample(String name) {
    if (name.equals("dst_port")) {
      return Optional.of(port);
    }
    return Optional.of(name)
        .filter(fetch -> fetch.matches("nbsrv\\(.+\\)"))
        .flatMap(fetch -> named(sections, fetch.substring("nbsrv(".length(), fetch.length() - 1)))
        .map(backend -> Math.max(1, HaproxyServer.of(backend).size() - 1));
  }

  private static boolean compare(int sample, String operator, int value) {
    return switch (operator) {
      case "lt" -> sample < value;
      case "le" -> sample <= value;
      case "gt" -> sample > value;
      case "ge" -> sample >= value;
      default -> sample == value;
    };
  }

  private static List<String> words(Line line, int first) {
    return line.words().stream().skip(first).map(Word::text).toList();
  }
}
