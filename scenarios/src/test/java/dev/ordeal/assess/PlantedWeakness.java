package dev.ordeal.assess;

import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One change each to a sound configuration, named as the rule that has to find it. The objective is
 * an RPO of 0 and, unless the options say otherwise, an RTO of 35 s.
 */
public enum PlantedWeakness {
  MISSPELT_KEY("--only=lagging-replication", "synchronous_mode: quorum", "syncronous_mode: quorum"),
  MISPLACED_KEY(
      "--only=store-outage",
      "    failsafe_mode: true\n",
      "",
      "bootstrap:\n",
      "failsafe_mode: true\nbootstrap:\n"),
  CONFLICTING_NODES("", "SECOND name: db2", "name: db1"),
  UNREACHABLE_NODE("", "listen: 0.0.0.0:8008", "listen: 127.0.0.1:8008"),
  NO_REPLICATION_ACCESS("", "host replication replicator", "host all replicator"),
  NO_CANDIDATE(
      "--only=power-loss --rpo=none",
      "    server db3 198.18.0.13:5432 check port 8008\n",
      "",
      "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
      "",
      "SECOND watchdog:",
      "tags: { nofailover: true }\nwatchdog:"),
  DELAYED_CANDIDATE(
      "",
      "  authentication:",
      "  recovery_conf: { recovery_min_apply_delay: 1h }\n  authentication:"),
  ASYNCHRONOUS_REPLICATION(
      "--only=lagging-replication",
      "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
      ""),
  NON_STRICT_REPLICATION("--only=lone-primary", "    synchronous_mode_strict: true\n", ""),
  LOCAL_COMMITS("--only=lagging-replication", "\"on\"", "local"),
  UNSAFE_DURABILITY("", "\"on\"", "\"on\", fsync: \"off\""),
  NO_SPARE_STANDBY("--only=replica-loss", "    server db3 198.18.0.13:5432 check port 8008\n", ""),
  ONE_SYNCHRONOUS_STANDBY("--only=replica-loss --rto=15s", "quorum", "true"),
  LOW_LAG_LIMIT(
      "--only=lagging-replication --rpo=5s",
      "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
      "    maximum_lag_on_failover: 1024\n"),
  HIGH_LAG_LIMIT(
      "--rpo=none",
      "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
      "    maximum_lag_on_failover: 10737418240\n"),
  LOW_SYNC_LAG_LIMIT(
      "", "synchronous_mode: quorum", "synchronous_mode: true\n    maximum_lag_on_syncnode: 10"),
  NO_FAILSAFE_MODE("--only=store-outage", "    failsafe_mode: true\n", ""),
  BLOCKED_FAILSAFE("", "restapi:\n", "restapi:\n  allowlist: [127.0.0.1]\n"),
  SINGLE_STORE_MEMBER("--only=host-loss --rto=45s", ",198.18.0.23:2379", ""),
  NO_REWIND("--only=lagging-replication", "use_pg_rewind: true", "use_pg_rewind: false"),
  REWIND_WITHOUT_HINTS(
      "--only=lagging-replication --data-checksums=no", "\"on\"", "\"on\", wal_log_hints: \"off\""),
  SHORT_WAL_RETENTION(
      "--only=long-replica-outage",
      "use_pg_rewind: true",
      "use_pg_rewind: true\n      use_slots: false"),
  UNBOUNDED_SLOTS("", "    ttl: 20\n", "    ttl: 20\n    slots: { backup: { type: physical } }\n"),
  SLOTS_WITHOUT_DECODING(
      "",
      "    ttl: 20\n",
      "    ttl: 20\n    slots: { feed: { database: shop, plugin: pgoutput } }\n"),
  SINGLE_PROXY("--only=proxy-loss --proxies=1"),
  PORT_CHECKS("--only=switchover", "    option httpchk GET /primary\n", "", " port 8008", ""),
  WRONG_CHECK("--only=switchover", "GET /primary", "GET /health"),
  WRONG_PORT("--only=switchover", "port 8008", "port 8080"),
  MISSING_SERVER(
      "--only=switchover",
      "198.18.0.12:5432",
      "198.18.0.11:5432",
      "198.18.0.13:5432",
      "198.18.0.11:5432"),
  WRONG_READ_CHECK(
      "",
      "listen primary",
      "listen replicas\n    bind *:5001\n    option httpchk GET /primary\n"
          + "    server db1 198.18.0.11:5432 check port 8008\nlisten primary"),
  IGNORED_LAG_LIMIT(
      "",
      "listen primary",
      "listen replicas\n    bind *:5001\n    option httpchk GET /replica?lag=64mb\n"
          + "    server db1 198.18.0.11:5432 check port 8008\nlisten primary"),
  LOW_CONNECTION_LIMIT("--only=power-loss", "defaults\n", "global\n    maxconn 20\ndefaults\n"),
  HIGH_CONNECTION_LIMIT("", "default-server ", "default-server maxconn 500 "),
  SHORT_SESSION_TIMEOUT("--only=idle-sessions", "timeout client 30m", "timeout client 5s"),
  SESSIONS_LEFT_OPEN("--only=isolated-primary", " on-marked-down shutdown-sessions", ""),
  HASTY_HEALTH_CHECKS("--only=failed-check", "fall 3", "fall 1"),
  SLOW_HEALTH_CHECKS("--only=switchover --rto=12s", "rise 1", "rise 15"),
  LONG_LEASE("--only=power-loss", "ttl: 20", "ttl: 40"),
  LONG_LOOP_WAIT("--only=server-crash --rto=20s", "loop_wait: 2", "loop_wait: 10"),
  ADJUSTED_TIMES("", "retry_timeout: 5", "retry_timeout: 15"),
  LONG_START_TIMEOUT("", "primary_start_timeout: 20", "primary_start_timeout: 600"),
  LONG_STOP_TIMEOUT("", "primary_stop_timeout: 20", "primary_stop_timeout: 600"),
  NO_WATCHDOG(
      "--only=frozen-agent --rpo=none",
      "mode: required",
      "mode: \"off\"",
      "    synchronous_mode: quorum\n    synchronous_mode_strict: true\n",
      ""),
  WATCHDOG_MARGIN("", "mode: required", "mode: required, safety_margin: 18"),
  WRONG_WATCHDOG_DEVICE("", "mode: required", "mode: required, device: /dev/null"),
  UNWATCHED_DISK_SPACE("--only=full-disk");

  /** Marks a replacement in the file of the second node, which exists only then. */
  private static final String SECOND = "SECOND ";

  /** What the sample files lack to have no weakness at all. */
  private static final List<String> SOUND =
      List.of(
          "    synchronous_mode: quorum\n",
          "    primary_start_timeout: 20\n"
              + "    primary_stop_timeout: 20\n"
              + "    synchronous_mode: quorum\n"
              + "    synchronous_mode_strict: true\n",
          "\npostgresql:\n",
          """

          watchdog: { mode: required }
          postgresql:
            listen: 0.0.0.0:5432
            pg_hba: [host replication replicator 198.18.0.0/15 scram-sha-256, host all all all md5]
          """,
          "  authentication:\n",
          "  authentication:\n    replication: { username: replicator, password: made-up }\n");

  private final String options;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> replacements;

  PlantedWeakness(String options, String... replacements) {
    this.options = options;
    this.replacements = List.of(replacements);
  }

  public String rule() {
    return Scalars.word(this);
  }

  /** Whether containers can show its harm. */
  public boolean isProvable() {
    return options.startsWith("--only");
  }

  /** Those of {@code assess} that show it. */
  public List<String> options() {
    return Stream.of(
            options,
            options.contains("--rto") ? "" : "--rto=35s",
            options.contains("--rpo") ? "" : "--rpo=0")
        .flatMap(words -> Stream.of(words.split(" ")))
        .filter(word -> !word.isEmpty() && !word.endsWith("=none"))
        .toList();
  }

  /** Returns the files. */
  public List<String> writeInto(Path folder) throws IOException {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    for (int i = 0; i < replacements.size(); i += 2) {
      String old = replacements.get(i);
      (old.startsWith(SECOND) ? second : first)
          .addAll(List.of(old.replace(SECOND, ""), replacements.get(i + 1)));
    }
    List<String> files = new ArrayList<>(writeSound(folder, first.toArray(String[]::new)));
    if (!second.isEmpty()) {
      String text =
          Files.readString(folder.resolve("patroni.yml"))
              .replace("db1", "db2")
              .replace(".0.11:", ".0.12:");
      files.add(Files.writeString(folder.resolve("db2.yml"), replaced(text, second)).toString());
    }
    return files;
  }

  /** Writes files without any weakness, with pairs of old and new text, and returns them. */
  public static List<String> writeSound(Path folder, String... replacements) throws IOException {
    write(folder, Stream.concat(SOUND.stream(), Stream.of(replacements)).toArray(String[]::new));
    return List.of(folder + "/patroni.yml", folder + "/haproxy.cfg");
  }

  /** Writes the sample patroni.yml and haproxy.cfg, with pairs of old and new text. */
  public static void write(Path folder, String... replacements) throws IOException {
    for (String name : List.of("patroni.yml", "haproxy.cfg")) {
      Path sample =
          Path.of(System.getProperty("ordeal.home"), "scenarios/src/test/resources/assess", name);
      Files.writeString(
          folder.resolve(name), replaced(Files.readString(sample), List.of(replacements)));
    }
  }

  private static String replaced(String original, List<String> pairs) {
    String text = original;
    for (int i = 0; i < pairs.size(); i += 2) {
      text = text.replace(pairs.get(i), pairs.get(i + 1));
    }
    return text;
  }
}
