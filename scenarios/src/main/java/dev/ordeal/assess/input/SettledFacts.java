package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.configuration.RouteMistakes;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Combines the facts that the options state with those that the user's files settle. */
final class SettledFacts {
  private SettledFacts() {}

  /** For the files of Patroni and HAProxy, which the stated facts override. */
  static ClusterFacts ofFiles(List<UserFile> files, ClusterFacts stated, Problems problems) {
    checkWatchdog(files, stated, problems);
    Optional<Integer> postgresql =
        stated.postgresqlVersion().or(() -> agreed(files, PatroniFile::postgresqlVersion));
    return stated.or(
        new ClusterFacts(
            Optional.empty(),
            postgresql,
            agreed(files, file -> file.store().flatMap(PatroniStore::members)),
            Optional.empty(),
            watchdog(files),
            agreed(files, file -> file.dataChecksums(postgresql)),
            pooler(files)));
  }

  /** For an environment file, which the stated facts must not contradict. */
  static ClusterFacts ofEnvironment(
      UserFile file,
      EnvironmentPlan plan,
      List<UserFile> files,
      ClusterFacts stated,
      Problems problems) {
    checkWatchdog(files, stated, problems);
    boolean isBuilt = plan.offers(Capability.MANAGED_SETTINGS);
    boolean hasMembers = plan.kind().listsAllMembers();
    boolean runsPatroni = plan.agent().kinds().contains(AgentPlan.Kind.PATRONI);
    if (stated.patroniVersion().isPresent() && !runsPatroni) {
      problems.add(
          file.position("agent.kind"),
          "--patroni-version does not apply: the agent is not Patroni",
          "remove the option");
    }
    Versions versions = plan.images().versions();
    var settled =
        new ClusterFacts(
            only(isBuilt && runsPatroni, versions.patroni().orElse(Versions.USUAL_PATRONI)),
            only(isBuilt, versions.postgresql().orElse(Versions.USUAL_POSTGRESQL)),
            only(hasMembers, plan.store().members().size()),
            only(hasMembers, plan.route().proxies().size()),
            only(isBuilt && files.stream().allMatch(each -> each.patroni().isEmpty()), false),
            only(isBuilt, plan.storage().hasChecksums()),
            only(isBuilt, plan.pooler().isPresent()));
    var check = new Contradictions(file, stated, settled, problems);
    check.of("--patroni-version", "versions.patroni", ClusterFacts::patroniVersion);
    check.of("--postgresql-version", "versions.postgresql", ClusterFacts::postgresqlVersion);
    check.of("--store-members", "store.members", ClusterFacts::storeMembers);
    check.of("--proxies", "proxy.count", ClusterFacts::proxies);
    check.of("--watchdog", "agent.configuration-file", ClusterFacts::watchdog);
    check.of("--data-checksums", "data-checksums", ClusterFacts::dataChecksums);
    check.of("--pooler", "pooler", ClusterFacts::pooler);
    return stated
        .or(settled)
        .or(
            ClusterFacts.ofWatchdog(
                watchdog(files).or(() -> only(plan.kind().hasWatchdogs(plan.nodes()), true))));
  }

  private record Contradictions(
      UserFile file, ClusterFacts stated, ClusterFacts settled, Problems problems) {
    void of(String option, String key, Function<ClusterFacts, Optional<?>> fact) {
      Optional<?> own = fact.apply(settled);
      if (own.isPresent() && fact.apply(stated).filter(v -> !v.equals(own.get())).isPresent()) {
        problems.add(
            file.position(key),
            "%s contradicts this environment, which has `%s`"
                .formatted(option, own.get() instanceof Boolean is ? is ? "yes" : "no" : own.get()),
            "remove the option, or set `%s` in the file".formatted(key));
      }
    }
  }

  private static <T> Optional<T> only(boolean isSettled, T value) {
    return isSettled ? Optional.of(value) : Optional.empty();
  }

  /** What the nodes' files tell, unless they disagree. */
  private static <T> Optional<T> agreed(
      List<UserFile> files, Function<PatroniFile, Optional<T>> fact) {
    List<T> values =
        files.stream().flatMap(file -> file.patroni().flatMap(fact).stream()).distinct().toList();
    return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
  }

  /** One node without a watchdog is enough for no; yes needs all. */
  private static Optional<Boolean> watchdog(List<UserFile> files) {
    List<Optional<Boolean>> nodes =
        UserFile.ofKind(files, Kind.PATRONI).stream()
            .map(file -> file.patroni().flatMap(PatroniFile::usesWatchdog))
            .distinct()
            .toList();
    return nodes.contains(Optional.of(false))
        ? Optional.of(false)
        : only(nodes.equals(List.of(Optional.of(true))), true);
  }

  private static void checkWatchdog(List<UserFile> files, ClusterFacts stated, Problems problems) {
    for (UserFile file : files) {
      if (stated.watchdog().orElse(false)
          && !file.patroni().flatMap(PatroniFile::usesWatchdog).orElse(true)) {
        problems.add(
            file.position("watchdog.mode"),
            "`--watchdog yes` does not apply: this turns the watchdog off",
            "remove the option, or change the mode");
      }
    }
  }

  /** No needs servers on the port of PostgreSQL itself. */
  private static Optional<Boolean> pooler(List<UserFile> files) {
    int port = agreed(files, PatroniFile::postgresqlPort).orElse(5432);
    return UserFile.ofKind(files, Kind.HAPROXY).stream()
        .findFirst()
        .flatMap(UserFile::writes)
        .flatMap(writes ->
            RouteMistakes.leadsToPooler(
                    writes, files.stream().flatMap(file -> file.patroni().stream()).toList())
                ? Optional.of(true)
                : only(
                    HaproxyServer.of(writes).stream()
                        .anyMatch(server -> server.address().port().equals(Optional.of(port))),
                    false));
  }
}
