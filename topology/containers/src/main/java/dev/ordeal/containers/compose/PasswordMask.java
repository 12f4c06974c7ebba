package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.ComposeFiles;
import dev.ordeal.environment.compose.ComposeProject.Model;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.live.inspection.FoundLogins;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the passwords of a Compose project, so that a {@link SecretMask} can hide them. */
final class PasswordMask {
  private static final Pattern USER =
      Pattern.compile("(?i)user(?:name)?[\"']?[ \\t]*[:=][ \\t]*[\"']?([\\w.-]+)");

  private final Set<String> passwords = new HashSet<>();

  /** Hiding a password that is also a name would garble the log, and give the password away. */
  private final Set<String> names = new HashSet<>();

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
    known = passwords.stream().filter(password -> !names.contains(password)).sorted().toList();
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
      if (SecretMask.namesPassword(variable.getKey())) {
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
    passwords.addAll(SecretMask.passwordsIn(text));
    USER.matcher(text).results().forEach(found -> names.add(found.group(1)));
  }

  private static Optional<String> read(Path file) {
    return Files.isRegularFile(file) ? TextFile.read(file, new Problems()) : Optional.empty();
  }

  /** {@code text} without passwords. */
  String apply(String text) {
    return new SecretMask(known).apply(text);
  }

  List<String> passwords() {
    return known;
  }
}
