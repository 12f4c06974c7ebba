package dev.ordeal.assess.rules;

/** The documentation on which the rules rest. */
final class Sources {
  private static final String PATRONI = "https://patroni.readthedocs.io/en/latest/";
  private static final String POSTGRESQL = "https://www.postgresql.org/docs/current/";

  static final String DYNAMIC_SETTINGS = PATRONI + "dynamic_configuration.html";
  static final String LOCAL_SETTINGS = PATRONI + "yaml_configuration.html";
  static final String REPLICATION_MODES = PATRONI + "replication_modes.html";
  static final String FAILSAFE_MODE = PATRONI + "dcs_failsafe_mode.html";
  static final String WATCHDOG = PATRONI + "watchdog.html";
  static final String REST_API = PATRONI + "rest_api.html";
  static final String STORE_SIZE = PATRONI + "ha_multi_dc.html";
  static final String WAL = POSTGRESQL + "runtime-config-wal.html";
  static final String REPLICATION = POSTGRESQL + "runtime-config-replication.html";
  static final String PG_REWIND = POSTGRESQL + "app-pgrewind.html";
  static final String PG_HBA = POSTGRESQL + "auth-pg-hba-conf.html";
  static final String DISK_FULL = POSTGRESQL + "diskusage.html";
  static final String SEVERAL_HOSTS = POSTGRESQL + "libpq-connect.html#LIBPQ-MULTIPLE-HOSTS";

  private Sources() {}

  /** The entry of HAProxy's configuration manual with this anchor. */
  static String haproxy(String anchor) {
    return "https://docs.haproxy.org/3.0/configuration.html#" + anchor;
  }
}
