package dev.ordeal.assess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One change each to a sound configuration, named as the rule that has to find it. */
public enum PlantedWeakness {
  ASYNCHRONOUS_REPLICATION("lagging-replication", "30s", "    synchronous_mode: quorum\n", ""),
  LOCAL_COMMITS("lagging-replication", "30s", "\"on\"", "local"),
  NO_FAILSAFE_MODE("store-outage", "30s", "    failsafe_mode: true\n", ""),
  PORT_CHECKS("network-blip", "30s", "    option httpchk GET /primary\n", "", " port 8008", ""),
  SESSIONS_LEFT_OPEN("isolated-primary", "30s", " on-marked-down shutdown-sessions", ""),
  SLOW_HEALTH_CHECKS("power-loss", "30s", "rise 1", "rise 15"),
  NO_REWIND("lagging-replication", "30s", "use_pg_rewind: true", "use_pg_rewind: false"),
  SINGLE_STORE_MEMBER("host-loss", "40s", ",198.18.0.23:2379", ""),
  LONG_LEASE("power-loss", "30s", "ttl: 20", "ttl: 40"),
  ONE_SYNCHRONOUS_STANDBY("replica-loss", "10s", "quorum", "true");

  /** The one that shows it. */
  public final String failure;

  public final String rto;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> replacements;

  PlantedWeakness(String failure, String rto, String... replacements) {
    this.failure = failure;
    this.rto = rto;
    this.replacements = List.of(replacements);
  }

  public void writeInto(Path folder) throws IOException {
    write(folder, replacements.toArray(String[]::new));
  }

  /** Writes the sound patroni.yml and haproxy.cfg, with pairs of old and new text. */
  public static void write(Path folder, String... replacements) throws IOException {
    for (String name : List.of("patroni.yml", "haproxy.cfg")) {
      String text =
          Files.readString(
              Path.of(
                  System.getProperty("ordeal.home"), "scenarios/src/test/resources/assess", name));
      for (int i = 0; i < replacements.length; i += 2) {
        text = text.replace(replacements[i], replacements[i + 1]);
      }
      Files.writeString(folder.resolve(name), text);
    }
  }
}
