package dev.ordeal.adopt;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A user, and where the password stands.
 *
 * @param password a reference in the syntax of environment files, never the password itself
 */
record Login(String user, String password) {
  private static final String IN_FILE = "_FILE";

  /** The names of the variables of an image: the user's and those of the password, best first. */
  private record Names(String user, List<String> passwords, String usualUser) {}

  private static final List<Names> SUPERUSERS =
      List.of(
          new Names(
              "PATRONI_SUPERUSER_USERNAME", List.of("PATRONI_SUPERUSER_PASSWORD"), "postgres"),
          new Names("PGUSER_SUPERUSER", List.of("PGPASSWORD_SUPERUSER"), "postgres"),
          new Names("-", List.of("POSTGRESQL_POSTGRES_PASSWORD"), "postgres"),
          new Names(
              "POSTGRESQL_USERNAME",
              List.of("POSTGRESQL_PASSWORD", "POSTGRES_PASSWORD"),
              "postgres"),
          new Names("POSTGRES_USER", List.of("POSTGRES_PASSWORD"), "postgres"),
          new Names("PGUSER", List.of("PGPASSWORD"), "postgres"));

  private static final List<Names> API_USERS =
      List.of(
          new Names("PATRONI_RESTAPI_USERNAME", List.of("PATRONI_RESTAPI_PASSWORD"), "postgres"));

  /** The superuser of a node; empty if its password is found nowhere. */
  static Optional<Login> superuser(ComposeService node, Settings settings, Path folder) {
    return ofVariables(node, SUPERUSERS, folder)
        .or(() -> ofSettings(settings, "postgresql.authentication.superuser", "postgres", folder));
  }

  /** The user of the REST API; empty if it needs none. */
  static Optional<Login> restApi(ComposeService node, Settings settings, Path folder) {
    return ofVariables(node, API_USERS, folder)
        .or(() -> ofSettings(settings, "restapi.authentication", "postgres", folder));
  }

  private static Optional<Login> ofVariables(
      ComposeService service, List<Names> known, Path folder) {
    for (Names names : known) {
      String user = service.variable(names.user()).orElse(names.usualUser());
      for (String password : names.passwords()) {
        if (service.variable(password).isPresent()) {
          return Optional.of(new Login(user, "${" + password + "}"));
        }
        Optional<Path> file = service.variable(password + IN_FILE).flatMap(service::onThisMachine);
        if (file.isPresent()) {
          String path = EnvironmentText.quoted(EnvironmentText.path(folder, file.get()));
          return Optional.of(new Login(user, "{ file: " + path + " }"));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Login> ofSettings(
      Settings settings, String group, String usualUser, Path folder) {
    String key = group + ".password";
    return settings
        .get(key)
        .map(_ -> {
          String user = settings.get(group + ".username").orElse(usualUser);
          String source =
              settings
                  .file()
                  .map(
                      file -> "file: " + EnvironmentText.quoted(EnvironmentText.path(folder, file)))
                  .orElse("variable: " + PatroniSettings.CONFIGURATION);
          return new Login(user, "{ %s, key: %s }".formatted(source, key));
        });
  }
}
