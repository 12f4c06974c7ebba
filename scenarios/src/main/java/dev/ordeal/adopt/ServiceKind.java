package dev.ordeal.adopt;

import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.plan.StoreKind;
import java.util.List;
import java.util.Optional;

/**
 * What a Compose file states that a service is: by the program that its command starts, by a
 * variable that names it as a node, or by the name of a product's own image.
 */
enum ServiceKind {
  PATRONI("Patroni", "patroni(\\.py)?", "spilo(-cdp)?(-\\d+)?"),
  REPMGR("repmgr", "repmgrd", "postgresql-repmgr"),
  STOLON("Stolon", "stolon-keeper", "(?!)"),
  ETCD("etcd", "etcd", "etcd"),
  ZOOKEEPER("ZooKeeper", "zkServer\\.sh|zookeeper-server-start(\\.sh)?", "(cp-)?zookeeper"),
  CONSUL("Consul", "consul", "consul"),
  HAPROXY("HAProxy", "haproxy", "haproxy"),
  PGBOUNCER("PgBouncer", "pgbouncer", "pgbouncer"),
  PGPOOL("Pgpool-II", "pgpool", "pgpool2?");

  static final List<ServiceKind> NODES = List.of(PATRONI, REPMGR, STOLON);
  static final List<ServiceKind> PROXIES = List.of(HAPROXY, PGBOUNCER, PGPOOL);

  final String product;
  private final String program;
  private final String image;

  ServiceKind(String product, String program, String image) {
    this.product = product;
    this.program = program;
    this.image = image;
  }

  /** The services of a store. */
  static ServiceKind of(StoreKind store) {
    return switch (store) {
      case ETCD -> ETCD;
      case ZOOKEEPER -> ZOOKEEPER;
      case CONSUL -> CONSUL;
    };
  }

  /** Empty if only the running service can tell. */
  static Optional<ServiceKind> of(ComposeService service) {
    if (service.variable("REPMGR_NODE_TYPE").filter("witness"::equals).isPresent()) {
      return Optional.empty();
    }
    for (ServiceKind kind : values()) {
      if (kind != CONSUL && service.arguments(kind.program).isPresent()) {
        return Optional.of(kind);
      }
    }
    if (service.variable("PATRONI_NAME", PatroniFile.VARIABLE).isPresent()) {
      return Optional.of(PATRONI);
    }
    if (service.variable("REPMGR_NODE_NAME").isPresent()) {
      return Optional.of(REPMGR);
    }
    if (consulOptions(service).isPresent()) {
      return Optional.of(CONSUL);
    }
    for (ServiceKind kind : values()) {
      // With another program, an image may serve as a client or as a job.
      if (service.imageName().matches(kind.image) && !service.startsProgram()) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }

  /** The options of {@code consul agent}; the entry point of its image adds the first word. */
  static Optional<List<String>> consulOptions(ComposeService service) {
    return service
        .arguments(CONSUL.program)
        .filter(words -> words.contains("agent"))
        .or(() ->
            service.arguments("agent").filter(_ -> service.imageName().matches(CONSUL.image)));
  }
}
