package dev.ordeal.assess.input;

import com.google.common.net.HostAndPort;
import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.yaml.Problems;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that the configuration files given to {@code assess} describe the same cluster. */
public final class SameClusterCheck {
  private static final Pattern REMOTE_ADDRESS = Pattern.compile("(?!127\\.|0\\.)\\d+(\\.\\d+){3}");

  private SameClusterCheck() {}

  /** Reports at most one problem. */
  public static void check(List<UserFile> files, Problems problems) {
    for (int i = 1; i < files.size(); i++) {
      for (UserFile earlier : files.subList(0, i)) {
        if (problems.isEmpty()) {
          check(earlier, files.get(i), problems);
        }
      }
    }
    if (files.size() == 1 && files.getFirst().kind() == Kind.HAPROXY) {
      problems.add(
          files.getFirst().position(""),
          "the settings of the agent are missing",
          "add patroni.yml, or the output of `patronictl show-config`");
    }
  }

  private static void check(UserFile one, UserFile other, Problems problems) {
    Set<Kind> kinds = EnumSet.of(one.kind(), other.kind());
    if (kinds.equals(EnumSet.of(Kind.PATRONI))) {
      if (!one.json("scope").equals(other.json("scope"))) {
        problems.add(
            other.position("scope"),
            "this is another cluster than `%s` in %s"
                .formatted(one.json("scope").asString(""), one.path()),
            "assess one cluster at a time");
      } else if (!one.json("bootstrap.dcs").equals(other.json("bootstrap.dcs"))) {
        problems.note(
            "`bootstrap.dcs` differs between %s and %s; `patronictl show-config` prints what is in effect"
                .formatted(one.path(), other.path()));
      }
    } else if (kinds.equals(EnumSet.of(Kind.PATRONI, Kind.HAPROXY))) {
      checkServers(
          one.kind() == Kind.PATRONI ? one : other,
          one.kind() == Kind.PATRONI ? other : one,
          problems);
    } else if (kinds.contains(Kind.ENVIRONMENT)
        || kinds.contains(Kind.MANIFEST)
        || kinds.contains(Kind.COMPOSE) == (kinds.size() == 2)) {
      problems.add(
          other.position(""),
          "this file cannot be combined with " + one.path(),
          "name a Compose project, or an environment file, or Patroni's files with one"
              + " haproxy.cfg");
    }
  }

  /** Names may be aliases, so only addresses are compared. */
  private static void checkServers(UserFile patroni, UserFile haproxy, Problems problems) {
    List<String> own =
        Stream.of("postgresql.connect_address", "restapi.connect_address")
            .map(key -> WrittenAddress.parse(patroni.json(key).asString("")))
            .map(address -> address.map(HostAndPort::getHost).orElse(""))
            .toList();
    List<String> servers =
        haproxy.machines().stream().map(server -> server.address().host()).toList();
    if (!servers.isEmpty()
        && Collections.disjoint(own, servers)
        && Stream.concat(own.stream(), servers.stream())
            .allMatch(REMOTE_ADDRESS.asMatchPredicate())) {
      problems.add(
          patroni.position("postgresql.connect_address"),
          "%s is not among the servers in %s".formatted(own.getFirst(), haproxy.path()),
          "use the files of one cluster");
    }
  }
}
