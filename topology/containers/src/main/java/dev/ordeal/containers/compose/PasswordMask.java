package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.ComposeFiles;
import dev.ordeal.environment.compose.ComposeProject.Model;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Hides passwords in what the services of a copy print: entrypoints echo their configuration, and
 * run folders are passed on. It hides whatever is written as a password, and the passwords that the
 * project is known to have wherever they appear.
 */
final class PasswordMask {
  private static final String HIDDEN = "********";

  /** Shorter ones would match parts of times and of ordinary words. */
  private static final int SHORTEST = 6;

  private static final String NAME =
      "(?:pgpassword_\\w+|password|passwd|_pass|secret|token|(?:secret|access|api)_key)";
  private static final String QUOTED = "'[^'\\n]*'|\"[^\"\\n]*\"";

  /** In each, the first group is what precedes the password, and the second is the password. */
  private static final List<Pattern> NOTATIONS =
      Stream.of(
              "(" + NAME + "[\"']?[ \\t]*[:=][ \\t]*)(" + QUOTED + "|\\S*[^\\s,}])",
              "(password[ \\t]+)('[^'\\n]*')",
              "(://[^\\s:/@]*:)([^\\s/@]+)(?=@)",
              "(stats auth [^\\s:]+:)(\\S+)")
          .map(notation -> Pattern.compile(notation, Pattern.CASE_INSENSITIVE))
          .toList();

  private static final Pattern PASSWORD_VARIABLE = Pattern.compile("(?i).*" + NAME);
  private static final Pattern USER =
      Pattern.compile("(?i)user(?:name)?[\"']?[ \\t]*[:=][ \\t]*[\"']?([\\w.-]+)");

  private final Set<String> passwords = new HashSet<>();

  /** Hiding a password that is also a name would garble the log, and give the password away. */
  private final Set<String> names =
      new HashSet<>(Set.of("postgres", "patroni", "password", "replication", "replicator"));

  /** The longest first, since one may contain another. */
  private volatile List<String> known = List.of();

  /**
   * @param model the project in Compose's normalized form
   */
  PasswordMask(ComposePlan compose, JsonNode model) {
    learnLogins(compose.logins());
    names.addAll(model.path("services").propertyNames());
    model.path("services").forEach(this::learnService);
    for (JsonNode secret : model.path("secrets")) {
      read(Path.of(Model.plain(secret.path("file").asString("")))).ifPresent(this::learnSecret);
      learnSecret(Model.plain(secret.path("content").asString("")));
    }
    model.path("configs").forEach(each -> learn(Model.plain(each.path("content").asString(""))));
    ComposeFiles.of(compose.project(), model).forEach(file -> read(file).ifPresent(this::learn));
    add(List.of(), List.of());
  }

  /** Hides the passwords that were found in the running services too. */
  void add(FoundLogins found) {
    add(found.passwords(), found.names());
  }

  private synchronized void add(List<String> morePasswords, List<String> moreNames) {
    passwords.addAll(morePasswords);
    names.addAll(moreNames);
    known =
        passwords.stream()
            .filter(password -> password.length() >= SHORTEST && !names.contains(password))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  private void learnLogins(ComposePlan.Logins logins) {
    Stream.concat(logins.workload().stream(), logins.superuser().stream())
        .forEach(login -> {
          passwords.add(login.password());
          names.addAll(List.of(login.user(), login.database()));
        });
    logins
        .restApi()
        .ifPresent(login -> {
          passwords.add(login.password());
          names.add(login.user());
        });
  }

  private void learnService(JsonNode service) {
    for (var variable : service.path("environment").properties()) {
      String value = Model.plain(variable.getValue().asString(""));
      if (PASSWORD_VARIABLE.matcher(variable.getKey()).matches()) {
        passwords.add(value);
      }
      learn(variable.getKey() + "=" + value);
    }
    for (String key : List.of("entrypoint", "command")) {
      service.path(key).forEach(word -> learn(Model.plain(word.asString(""))));
    }
  }

  private void learnSecret(String text) {
    passwords.add(text.strip());
    learn(text);
  }

  private void learn(String text) {
    for (Pattern notation : NOTATIONS) {
      notation
          .matcher(text)
          .results()
          .map(found -> found.group(2).replaceAll("^[\"']|[\"']$", ""))
          .filter(value -> !value.startsWith("$") && !value.startsWith("{"))
          .forEach(passwords::add);
    }
    USER.matcher(text).results().forEach(found -> names.add(found.group(1)));
  }

  private static Optional<String> read(Path file) {
    return Files.isRegularFile(file) ? TextFile.read(file, new Problems()) : Optional.empty();
  }

  /** {@code text} without passwords. */
  String apply(String text) {
    String masked = text;
    for (String password : known) {
      masked = masked.replace(password, HIDDEN);
    }
    for (Pattern notation : NOTATIONS) {
      masked = notation.matcher(masked).replaceAll("$1" + HIDDEN);
    }
    return masked;
  }

  /** Copies a log without its passwords. */
  void copy(Path from, Path to) throws IOException {
    // Unlike Files.newBufferedReader, this one takes bytes that are not UTF-8.
    try (var lines =
            new BufferedReader(
                new InputStreamReader(Files.newInputStream(from), StandardCharsets.UTF_8));
        Writer out = Files.newBufferedWriter(to)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.write(apply(line) + "\n");
      }
    }
  }
}
