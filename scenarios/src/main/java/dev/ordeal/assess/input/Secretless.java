package dev.ordeal.assess.input;

import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.evidence.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A configuration without its secrets and comments, for the folder of an assessment. */
final class Secretless {
  private static final String PARAMETER = "postgresql.parameters.";
  private static final Pattern SECRET_PATH =
      Pattern.compile(".*(pas+w|pwd|secret|token|auth|key|conninfo|command).*");
  private static final Pattern PLAIN = Pattern.compile("[\\w.,:/*\"$ ()\\[\\]-]*");
  private static final Pattern MODE =
      Pattern.compile("(?i)|on|off|true|false|yes|no|quorum|required?|auto(matic)?");
  private static final Pattern TEXT_THAT_MATTERS =
      Pattern.compile(
          "scope|name|namespace|watchdog\\.\\w+|bootstrap\\.(method|initdb)"
              + "|tags\\.(no\\w+|\\w+_priority|replicatefrom|clonefrom)"
              + "|\\w+\\.(hosts?|url|listen|\\w+_address|\\w+_dir|certfile|verify_client)");

  private static final Pattern WORD = Pattern.compile(HaproxyEdit.WORD + "|#.*");
  private static final Pattern LINE_THAT_MATTERS =
      Pattern.compile(
          "(server|server-template|default-server|option|http-check|tcp-check|bind|use_backend"
              + "|default_backend|listen|frontend|backend|defaults|userlist|\\.\\w+)( .*)?");
  private static final Pattern PLAIN_LINE =
      Pattern.compile("|(global|mode|timeout|maxconn|retries|balance|log)( .*)?");
  private static final Pattern VARIABLE = Pattern.compile("(?:pre)?setenv (\\w+) .*");
  private static final String LEFT_OUT = "# left out, since it may have a secret";
  private static final Pattern SECRET_LINE =
      Pattern.compile(
          "(?i)(http-(request|response|after-response|error)|command|description|stats uri) .*"
              + "|.*(pass(?!ive)|pwd|secret|token|auth|hdr|cook|url_?p|query|key\\b|://).*");

  /** In each, the first group is what precedes the secret. */
  private static final List<Pattern> SECRETS_IN_CHECKS =
      List.of(
          Pattern.compile("( (?:agent-send|body|body-lf|hdr \\S+) )" + HaproxyEdit.WORD),
          Pattern.compile(
              "(?i)((?:authorization|token|key|secret|cookie):(?:\\\\?"
                  + " )++).*?(?=\\\\[rn]|[\"']|$)"),
          Pattern.compile("(?i)(\\bauth(?:\\\\? )++).*?(?=\\\\[rn]|[\"']|$)"),
          Pattern.compile("(?i)((?:passw\\w*|token|secret|key)=)[^\\s&\"'\\\\]+"));

  private Secretless() {}

  static UserFile of(UserFile file) {
    return file.with(
        file.kind() == UserFile.Kind.HAPROXY
            ? withoutUnusedVariables(
                uncommented(file.text()).lines().map(Secretless::haproxy).toList())
            : text(patroni(file.json(""))));
  }

  /** As JSON, in which a string such as {@code on} cannot be taken for anything else. */
  static String text(JsonNode configuration) {
    return configuration.toPrettyString() + "\n";
  }

  /** All keys stay. A text stays only where it decides something, and cannot be a secret. */
  static JsonNode patroni(JsonNode configuration) {
    return masked("", configuration);
  }

  private static JsonNode masked(String path, JsonNode node) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (node.isObject()) {
      ObjectNode result = nodes.objectNode();
      node.forEachEntry(
          (key, value) -> result.set(key, masked(path.isEmpty() ? key : path + "." + key, value)));
      return result;
    }
    if (node.isArray()) {
      ArrayNode result = nodes.arrayNode();
      node.forEach(item -> result.add(masked(path, item)));
      return result;
    }
    return node.isNull() || isHarmless(UserFile.Kind.PATRONI, path, node.asString(""))
        ? node
        : nodes.stringNode(SecretMask.HIDDEN);
  }

  /** Whether the value at a path of keys in a YAML file cannot be a secret. */
  static boolean isHarmless(UserFile.Kind kind, String keys, String text) {
    String path = keys.toLowerCase(Locale.ROOT).replaceFirst("^bootstrap\\.dcs\\.", "");
    if (MODE.matcher(text).matches()) {
      return true;
    }
    if (!PLAIN.matcher(text).matches()) {
      return false;
    }
    if (path.startsWith(PARAMETER)) {
      // A name with a dot belongs to an extension or an application.
      return !path.substring(PARAMETER.length()).matches(".*(\\.|command|conninfo).*");
    }
    return PatroniKeys.PASSED_ON.contains(path.replaceFirst("\\..*", ""))
        || (!SECRET_PATH.matcher(path).matches()
            && (text.matches("-?[\\d.]+ ?(ms|s|min|h|d|[kMGT]?B)?")
                || kind == UserFile.Kind.ENVIRONMENT
                || TEXT_THAT_MATTERS.matcher(path).matches()));
  }

  static boolean suggestsSecret(String text) {
    return SECRET_LINE.matcher(text).matches();
  }

  /** Whether a line of a haproxy.cfg, without its comment, is known to have no secret. */
  static boolean isHarmlessInHaproxy(String written) {
    String line = uncommented(written).strip();
    return (LINE_THAT_MATTERS.matcher(line).matches() || PLAIN_LINE.matcher(line).matches())
        && !line.contains("send-binary")
        && !suggestsSecret(line)
        && haproxy(line).equals(line);
  }

  /** A haproxy.cfg with the same words on the same lines. */
  static String uncommented(String text) {
    List<String> lines = new ArrayList<>();
    text.lines()
        .forEach(line ->
            lines.add(
                WORD.matcher(line)
                    .results()
                    .map(MatchResult::group)
                    .filter(word -> !word.startsWith("#"))
                    .collect(Collectors.joining(" ", "", "\n"))));
    return String.join("", lines);
  }

  /** A variable that no remaining line uses can be the secret of one that was left out. */
  private static String withoutUnusedVariables(List<String> lines) {
    var text = new StringBuilder();
    for (String line : lines) {
      Matcher set = VARIABLE.matcher(line);
      boolean isUnused =
          set.matches()
              && lines.stream()
                  .noneMatch(other -> other.matches(".*[$({]" + set.group(1) + "\\b.*"));
      text.append(isUnused ? LEFT_OUT : line).append('\n');
    }
    return text.toString();
  }

  private static String haproxy(String line) {
    if (!LINE_THAT_MATTERS.matcher(line).matches()) {
      return SECRET_LINE.matcher(line).matches() ? LEFT_OUT : line;
    }
    String masked = line;
    for (Pattern secret : SECRETS_IN_CHECKS) {
      masked = secret.matcher(masked).replaceAll("$1" + SecretMask.HIDDEN);
    }
    return masked;
  }
}
