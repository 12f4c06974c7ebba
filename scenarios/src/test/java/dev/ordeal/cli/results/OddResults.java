package dev.ordeal.cli.results;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.safety.RunSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Results whose users' texts hold any characters, those of each format among them. */
final class OddResults {
  static final Verdict HELD =
      new Verdict(
          "writes-out",
          "at most 30 s",
          Outcome.PASS,
          "Writes were out for 3.402 s.",
          List.of(),
          List.of(
              new Figure("writes out", 3.402, "s"),
              new Figure("connections to node \"1\"", 50, "%"),
              Figure.unknown("detection", "s")));

  private OddResults() {}

  static Arbitrary<String> texts() {
    Arbitrary<Character> characters =
        Arbitraries.chars()
            .with(
                '<', '>', '&', '"', '\'', '\\', '{', '}', '#', ',', '=', ' ', '\n', '\r', '\t',
                '\u0000', '\u001b', '\u0085', '\u2028', '\u202e', '\ud83d', '\ude00', '\uffff')
            .all();
    return Arbitraries.oneOf(
        characters.list().ofMaxSize(20).map(OddResults::joined),
        Arbitraries.of("]]>", "<!--", "&amp;", "\\n", "\\\"", "# EOF", "\n# EOF\n", "😀", "}"));
  }

  private static String joined(List<Character> characters) {
    var text = new StringBuilder();
    characters.forEach(text::append);
    return text.toString();
  }

  static RunResult of(String text, Verdict... verdicts) {
    return of(text, new Expected(List.of(), List.of(), List.of(), ""), verdicts);
  }

  static RunResult of(String text, Expected expected, Verdict... verdicts) {
    return new RunResult(
        text,
        text,
        text,
        "patroni:20/1/3",
        Optional.empty(),
        "containers",
        7,
        Path.of("runs/1"),
        Duration.ofMillis(61_500),
        Optional.of(new Judgement(List.of(verdicts), expected)),
        "",
        "./ordeal run " + text,
        RunSafety.UNKNOWN);
  }

  static RunResult notRun(String failure) {
    return new RunResult(
        "server-crashes",
        "a title",
        "three-nodes",
        "patroni:20/1/3",
        Optional.empty(),
        "containers",
        8,
        Path.of("runs/2"),
        Duration.ZERO,
        Optional.empty(),
        failure,
        "./ordeal trials it",
        RunSafety.UNKNOWN);
  }
}
