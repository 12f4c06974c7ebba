package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.policy.model.Tags;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of this node from its file and environment.
 *
 * @param scope the cluster's name
 * @param name this member's name
 * @param namespace the key prefix of all clusters in the DCS; begins with a slash, ends without
 * @param dcsWarning present if the sections of other stores are ignored
 * @param bootstrap absent if this node may not create a new cluster
 * @param tags in the order and with the types of the file
 * @param postgresqlAsWritten the whole section, which overrides the dynamic one
 */
public record LocalConfiguration(
    String scope,
    String name,
    String namespace,
    LogSection log,
    RestApiSection restApi,
    CtlSection ctl,
    DcsSection dcs,
    Optional<String> dcsWarning,
    Optional<BootstrapSection> bootstrap,
    PostgresqlSection postgresql,
    WatchdogSection watchdog,
    Optional<PgBouncerSection> pgbouncer,
    Tags tags,
    Map<String, Object> postgresqlAsWritten) {

  public LocalConfiguration {
    postgresqlAsWritten = Collections.unmodifiableMap(new LinkedHashMap<>(postgresqlAsWritten));
  }

  /** This configuration with another {@link #postgresqlAsWritten}. */
  public LocalConfiguration withPostgresqlAsWritten(Map<String, Object> section) {
    return new LocalConfiguration(
        scope,
        name,
        namespace,
        log,
        restApi,
        ctl,
        dcs,
        dcsWarning,
        bootstrap,
        postgresql,
        watchdog,
        pgbouncer,
        tags,
        section);
  }

  /** Empty, with the problems noted, if any part is invalid. */
  static Optional<LocalConfiguration> of(Section root, java.nio.file.Path home) {
    Optional<String> scope = root.needText("scope", "set it to the name of the cluster");
    Optional<String> name = root.needText("name", "set it to the name of this member");
    Optional<RestApiSection> restApi = RestApiSection.of(root.section("restapi"));
    Optional<DcsSection> dcs = DcsSections.read(root);
    Optional<PostgresqlSection> postgresql = PostgresqlSection.of(root.section("postgresql"), home);
    LogSection log = LogSection.of(root.section("log"));
    CtlSection ctl = CtlSection.of(root.section("ctl"), root.section("restapi"));
    Optional<BootstrapSection> bootstrap =
        root.has("bootstrap")
            ? Optional.of(BootstrapSection.of(root.section("bootstrap")))
            : Optional.empty();
    WatchdogSection watchdog = WatchdogSection.of(root.section("watchdog"));
    Optional<PgBouncerSection> pgbouncer = PgBouncerSection.of(root.section("pgbouncer"));
    Tags tags = new Tags(root.section("tags").values());
    if (scope.isEmpty()
        || name.isEmpty()
        || restApi.isEmpty()
        || dcs.isEmpty()
        || postgresql.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new LocalConfiguration(
            scope.get(),
            name.get(),
            namespace(root.text("namespace", "service")),
            log,
            restApi.get(),
            ctl,
            dcs.get(),
            DcsSections.warning(root),
            bootstrap,
            postgresql.get(),
            watchdog,
            pgbouncer,
            tags,
            root.section("postgresql").values()));
  }

  private static String namespace(String text) {
    String bare = text.strip().replaceAll("/+", "/").replaceAll("^/|/$", "");
    return bare.isEmpty() ? "" : "/" + bare;
  }
}
