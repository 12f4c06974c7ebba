package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes from the sections of a user's {@code haproxy.cfg} what belongs to the user's machines:
 * other hosts, files, programs, certificates, secrets, and rules on the addresses of clients. Words
 * that are unknown stay, so that HAProxy reports them.
 */
final class HaproxyIsolation {
  private static final Pattern GLOBAL =
      Pattern.compile(
          "log.*|stats.*|quiet|trace|zero-warning|localpeer|cluster-secret|anonkey|dns-.*"
              + "|daemon|master-worker|mworker-.*|nbproc|cpu-.*|numa-.*|thread-group.*"
              + "|chroot|user|group|[ug]id|setcap|set-dumpable|ulimit-n|strict-limits|unix-bind"
              + "|external-check|insecure-.*|.*lua.*|module-.*|httpclient.*|acme.*|.*ocsp.*"
              + "|ssl-.*|tune\\.ssl\\..*|.*-(base|path|file)|pidfile"
              + "|51degrees-.*|deviceatlas-.*|wurfl-.*");
  private static final Pattern VARIABLES = Pattern.compile("(pre|un|re)?setenv");
  private static final Pattern PROXY =
      Pattern.compile(
          "stats|email-alert|(option )?external-check|source|dispatch|(option )?transparent"
              + "|filter|use-fcgi-app|errorfiles?|http-(error|request|response|after-response)"
              + "|load-server-state-from-file|server-state-file-name|bind-process");

  /** Actions and sample fetches that use a script, a file, another host or other addresses. */
  private static final Pattern FOREIGN_WORD =
      Pattern.compile(
          "(?s)(.*[\\[,(])?(lua\\.|map(_\\w+)?\\(|http_auth|do-resolve|jwt_).*|-f"
              + "|set-(dst|src)(-port)?|(set|del)-map.*|(add|del)-acl.*|send-spoe-group"
              + "|attach-srv|use-service|expect-(proxy|netscaler-cip)");

  private static final Pattern ADDRESS_FETCH = Pattern.compile("(src|dst|dst_port|ssl_\\w+)(,.*)?");

  private static final Pattern OPTION_WITH_VALUE =
      Pattern.compile(
          "addr|agent-(addr|inter|port|send)|resolvers|resolve-.*|init-addr|source|usesrc|socks4"
              + "|interface|namespace|redir|peers|proxy-v2-options|set-proxy-v2-tlv-fmt"
              + "|accept-netscaler-cip|user|group|[ug]id|mode|process|thread|expose-fd");
  private static final Pattern OPTION =
      Pattern.compile(
          "agent-check|(check-)?via-socks4|(check-)?send-proxy.*|accept-proxy|transparent"
              + "|v4v6|v6only");
  private static final Pattern TLS_WITH_VALUE =
      Pattern.compile(
          "ca-.*|crl-file|(default-)?crt.*|verify(host)?|(check-)?(sni|alpn)|npn|cipher(suite)?s"
              + "|curves|ecdhe|(client-)?sigalgs|ssl-m(ax|in)-ver|tls-ticket-keys");
  private static final Pattern TLS =
      Pattern.compile(
          "(check-)?ssl|(force|no)-(ssl|tls)v\\d+|(no-)?(ssl-reuse|tls-tickets)|allow-0rtt"
              + "|strict-sni|no-alpn|no-ca-names|generate-certificates|prefer-client-ciphers");

  private static final Pattern CREDENTIALS = Pattern.compile("(?i)(authorization:)[^\\r\\n]*");
  private static final Pattern TAG = Pattern.compile("(?<=[?&])tag_([^=&\\s]*)[^&\\s]*&?");

  private final Set<String> tags;
  private final SortedMap<Integer, List<String>> removed = new TreeMap<>();

  /**
   * @param tags the tags that the environment gives its nodes; a check for another would never pass
   */
  HaproxyIsolation(Set<String> tags) {
    this.tags = tags;
  }

  /** {@code section} and its defaults without what must not run. */
  Section isolated(Section section) {
    Set<String> foreignAcls = new HashSet<>();
    section.lines().stream()
        .filter(line -> line.is("acl") && isForeign(line.words().stream().skip(2), true))
        .forEach(line -> foreignAcls.add(line.text(1)));
    return new Section(
        section.header(),
        section.own().stream()
            .flatMap(
                line -> (section.isProxy() ? ofProxy(line, foreignAcls) : ofGlobal(line)).stream())
            .toList(),
        section.defaults().map(this::isolated));
  }

  /** The names of what was removed, by line number. */
  SortedMap<Integer, List<String>> removed() {
    return removed;
  }

  private Optional<Line> remove(Line line, String name) {
    List<String> names = removed.computeIfAbsent(line.position().line(), _ -> new ArrayList<>());
    if (!names.contains(name)) {
      names.add(name);
    }
    return Optional.empty();
  }

  private Optional<Line> ofGlobal(Line line) {
    if (VARIABLES.matcher(line.text(0)).matches()) {
      return Optional.empty();
    }
    return GLOBAL.matcher(line.text(0)).matches() || isForeign(line.words().stream(), false)
        ? remove(line, line.text(0))
        : Optional.of(line);
  }

  private Optional<Line> ofProxy(Line line, Set<String> foreignAcls) {
    String keyword = line.is("option") ? "option " + line.text(1) : line.text(0);
    if (PROXY.matcher(keyword).matches()) {
      return remove(line, keyword);
    }
    return switch (keyword) {
      case "log" -> line.is("log", "global") ? Optional.of(line) : toStandardOutput(line);
      case "acl" -> foreignAcls.contains(line.text(1)) ? remove(line, "acl") : Optional.of(line);
      case "server", "server-template", "default-server" ->
          Optional.of(withoutOptions(line, HaproxyServer.firstOption(line)));
      case "bind" -> Optional.of(withoutOptions(line, 2));
      case "stick-table" -> Optional.of(withoutOptions(line, 1));
      case "option httpchk", "http-check", "tcp-check" -> ofCheck(line);
      default -> ofRule(line, foreignAcls);
    };
  }

  private Optional<Line> toStandardOutput(Line line) {
    remove(line, "log");
    return Optional.of(Line.of(line.position(), "log", "global"));
  }

  /** Ordeal's clients stand for those that the user's rules admit. */
  private Optional<Line> ofRule(Line line, Set<String> foreignAcls) {
    List<Word> action =
        line.words().stream().takeWhile(word -> !word.text().matches("if|unless")).toList();
    List<Word> condition = line.words().subList(action.size(), line.words().size());
    if (isForeign(action.stream(), false)) {
      return remove(line, line.text(0));
    }
    if (!isForeign(condition.stream(), true)
        && condition.stream()
            .noneMatch(word -> foreignAcls.contains(word.text().replace("!", "")))) {
      return Optional.of(line);
    }
    if (line.text(2).equals("accept")) {
      remove(line, "the condition of " + line.text(0));
      return Optional.of(new Line(action));
    }
    return remove(line, line.text(0));
  }

  private static boolean isForeign(Stream<Word> words, boolean isCondition) {
    return words
        .map(Word::text)
        .anyMatch(word ->
            FOREIGN_WORD.matcher(word).matches()
                || (isCondition && ADDRESS_FETCH.matcher(word).matches()));
  }

  private Optional<Line> ofCheck(Line line) {
    if (line.text(1).equals("connect")) {
      return Optional.of(withoutOptions(line, 2));
    }
    if (isForeign(line.words().stream(), false)) {
      return remove(line, line.text(0));
    }
    List<Word> words = new ArrayList<>();
    for (Word word : line.words()) {
      boolean isSecret = !words.isEmpty() && words.getLast().text().matches("(?i).*authorization");
      String text = isSecret ? "none" : CREDENTIALS.matcher(word.text()).replaceAll("$1 none");
      if (!text.equals(word.text())) {
        remove(line, "credentials");
      }
      // HAProxy 3 refuses this old way to send headers, none of which the agents need.
      if (line.is("option") && words.size() == 4 && text.contains("\r")) {
        remove(line, "headers after the HTTP version");
        text = text.substring(0, text.indexOf('\r'));
      }
      words.add(new Word(word.position(), withoutUnknownTags(line, text)));
    }
    return Optional.of(new Line(words));
  }

  private String withoutUnknownTags(Line line, String request) {
    String rest =
        TAG.matcher(request)
            .replaceAll(tag -> {
              if (tags.contains(tag.group(1))) {
                return Matcher.quoteReplacement(tag.group());
              }
              remove(line, "tag_" + tag.group(1) + " (no node has this tag)");
              return "";
            });
    return rest.equals(request) ? request : rest.replaceFirst("[?&](?=\\s|$)", "");
  }

  /** HAProxy ignores what follows a parenthesis in the name of an option. */
  private Line withoutOptions(Line line, int first) {
    List<Word> words = new ArrayList<>(line.words().stream().limit(first).toList());
    for (int i = first; i < line.words().size(); i++) {
      String name = line.text(i).replaceFirst("(?s)\\(.*", "");
      if (matches(name, TLS, TLS_WITH_VALUE)) {
        remove(line, "TLS");
      } else if (matches(name, OPTION, OPTION_WITH_VALUE)) {
        remove(line, name);
      } else {
        words.add(line.words().get(i));
      }
      if (matches(name, OPTION_WITH_VALUE, TLS_WITH_VALUE)) {
        Optional<Integer> port = HaproxyAddress.of(line.text(++i)).port();
        if (name.equals("addr") && port.isPresent() && !line.has("port", first)) {
          words.addAll(Line.of(line.position(), "port", port.get().toString()).words());
        }
      }
    }
    return new Line(words);
  }

  private static boolean matches(String name, Pattern one, Pattern other) {
    return one.matcher(name).matches() || other.matcher(name).matches();
  }
}
