package dev.ordeal.assess.input;

import com.github.difflib.DiffUtils;
import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.yaml.LocatedNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The change of one file, for people. It is built from the parsed file, and shows only the words
 * that are known not to be secrets, so neither comments nor neighboring keys can appear in it.
 */
final class ShownChange {
  private static final Pattern SECRET_KEY =
      Pattern.compile("(?i).*(pass|secret|token|auth|key$|conninfo|command).*");
  private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w.-]*");
  private static final Pattern OPTION_WITH_VALUE =
      Pattern.compile(
          "(down|fast)?inter|rise|fall|port|maxconn|maxqueue|weight|verify|status|meth|uri"
              + "|on-marked-(down|up)|on-error|resolvers|init-addr|slowstart");
  private static final Pattern OPTION =
      Pattern.compile("(no-)?(check|check-ssl|ssl|backup)|GET|HEAD|OPTIONS|user|hdr|string");

  private ShownChange() {}

  /** The value of a key, if it cannot be a secret. */
  static Optional<String> harmless(String key, LocatedNode value) {
    return Optional.of(PatroniYaml.joined(value))
        .filter(text ->
            value instanceof LocatedNode.Scalar
                && PLAIN_VALUE.matcher(text).matches()
                && !SECRET_KEY.matcher(key).matches());
  }

  /**
   * @param paths those that were set
   * @param renamings whose values are left out, since a misspelt key can be that of a password
   */
  static String ofYaml(
      UserFile before, UserFile after, Collection<String> paths, Collection<Setting> renamings) {
    var text = new StringBuilder(ReportedCluster.title(before) + ":\n");
    for (Setting each : renamings) {
      text.append("- %s: ...\n+ %s: ...\n".formatted(each.name(), each.newPath()));
    }
    for (String path : paths) {
      value(before, path).ifPresent(value -> text.append("- %s: %s\n".formatted(path, value)));
      value(after, path).ifPresent(value -> text.append("+ %s: %s\n".formatted(path, value)));
    }
    return text.toString();
  }

  private static Optional<String> value(UserFile file, String path) {
    return YamlEdit.entry(file, path)
        .map(entry -> harmless(path, entry.value()).orElse(SecretMask.HIDDEN));
  }

  static String ofHaproxy(UserFile before, UserFile after) {
    var text = new StringBuilder();
    List<Section> old = HaproxyEdit.sections(before);
    List<Section> changed = HaproxyEdit.sections(after);
    for (int i = 0; i < old.size(); i++) {
      List<Line> from = old.get(i).own();
      List<Line> to = changed.get(i).own();
      var deltas = DiffUtils.diff(from, to, (a, b) -> words(a).equals(words(b))).getDeltas();
      if (!deltas.isEmpty()) {
        text.append("%s, %s:\n".formatted(before.path(), masked(old.get(i).header())));
      }
      for (var delta : deltas) {
        delta.getSource().getLines().forEach(line -> text.append("- " + masked(line) + "\n"));
        delta.getTarget().getLines().forEach(line -> text.append("+ " + masked(line) + "\n"));
      }
    }
    return text.toString();
  }

  private static List<String> words(Line line) {
    return IntStream.range(0, line.words().size()).mapToObj(line::text).toList();
  }

  private static String masked(Line line) {
    int first =
        HaproxyServer.hasOptions(line)
            ? HaproxyServer.firstOption(line)
            : line.is("timeout") ? 3 : 2;
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < line.words().size(); i++) {
      String word = line.text(i);
      boolean isHarmless =
          i < first
              || OPTION.matcher(word).matches()
              || OPTION_WITH_VALUE.matcher(word).matches()
              || OPTION_WITH_VALUE.matcher(line.text(i - 1)).matches()
              || (line.is("option", "httpchk") && i <= 3 && word.startsWith("/"));
      if (isHarmless && word.matches("[\\w.,:/\\[\\]-]+")) {
        shown.add(word);
      } else if (shown.isEmpty() || !shown.getLast().equals(SecretMask.HIDDEN)) {
        shown.add(SecretMask.HIDDEN);
      }
    }
    return String.join(" ", shown);
  }
}
