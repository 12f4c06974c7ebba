package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.RouteForm.*;

import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the route of an environment file fits the rest of it. */
final class RouteRules {
  private RouteRules() {}

  static void check(EnvironmentPlan plan, Values file, Problems problems) {
    if (!file.has(ComposeForm.COMPOSE)) {
      if (plan.offers(Capability.MANAGED_SETTINGS)) {
        checkOwn(plan, file, problems);
      }
      return;
    }
    if (!file.has(ROUTE)) {
      return;
    }
    file.get(ROUTE).ifPresent(route -> checkProxy(route.isEmpty(), file, problems));
    boolean isDraft =
        file.get(ComposeForm.COMPOSE).flatMap(copy -> copy.get(ComposeForm.DRAFT)).orElse(false);
    if (!isDraft && plan.route().writes(plan.nodes()).isEmpty()) {
      problems.add(
          file.positionOf(ROUTE),
          "`route` needs the key `writes`",
          "name the members to which clients connect for writes, or use `route: direct`");
    }
    checkEntries(plan, file, WRITES, problems);
    checkEntries(plan, file, READS, problems);
  }

  private static void checkOwn(EnvironmentPlan plan, Values file, Problems problems) {
    file.get(EnvironmentForm.PROXY)
        .filter(
            proxy -> plan.proxyNames().size() == 1 && proxy.get(EnvironmentForm.PROXY_COUNT, 1) > 1)
        .ifPresent(proxy ->
            problems.add(
                proxy.positionOf(EnvironmentForm.PROXY_COUNT),
                "the proxy's name is too long for a number",
                "use a shorter `name`"));
    if (file.get(ROUTE).flatMap(route -> route).isPresent()) {
      problems.add(
          file.keyOf(ROUTE),
          "a `route` with members is only valid in a Compose environment",
          "use `route: direct`, `proxy: { count: 2 }` or `pooler: on`");
    } else if (plan.route().proxies().isEmpty()) {
      checkProxy(true, file, problems);
    } else if (plan.route().proxies().getFirst().imported().isPresent()) {
      file.get(EnvironmentForm.PROXY)
          .ifPresent(proxy ->
              ProxyOptions.FIELDS.stream()
                  .filter(proxy::has)
                  .forEach(key -> refuseWithFile(proxy, key, problems)));
      if (plan.security().tls().isPresent()) {
        refuseWithFile(file, SecurityForm.SECURITY, problems);
      }
    }
  }

  private static void refuseWithFile(Values group, Field<?> key, Problems problems) {
    problems.add(
        group.keyOf(key),
        "`" + key.name() + "` cannot be combined with your own haproxy.cfg",
        "remove `proxy.configuration-file`, or test your whole project with `ordeal adopt`");
  }

  private static void checkProxy(boolean isDirect, Values file, Problems problems) {
    file.get(EnvironmentForm.PROXY)
        .ifPresent(proxy -> {
          if (isDirect) {
            problems.add(
                file.keyOf(EnvironmentForm.PROXY),
                "a direct route has no proxy",
                "remove `proxy` or `route`");
          } else if (proxy.has(EnvironmentForm.PROXY_NAME)) {
            problems.add(
                proxy.keyOf(EnvironmentForm.PROXY_NAME),
                "the proxy cannot be named beside `route`",
                "list it in `route.through` instead");
          }
        });
  }

  private static void checkEntries(
      EnvironmentPlan plan, Values file, Field<List<Located<NodeName>>> key, Problems problems) {
    List<String> possible =
        Stream.concat(plan.proxyNames().stream(), plan.nodes().stream())
            .map(NodeName::value)
            .toList();
    Set<NodeName> seen = new HashSet<>();
    for (Located<NodeName> entry : names(file, key)) {
      String name = entry.value().value();
      if (!possible.contains(name)) {
        problems.add(
            entry.position(),
            "`" + name + "` is neither in `through` nor a node",
            Suggestion.nearest(name, possible)
                .map(near -> "did you mean `" + near + "`?")
                .orElse("add it to `through`"));
      } else if (!seen.add(entry.value())) {
        problems.add(entry.position(), "`" + name + "` is listed twice", "remove one");
      }
    }
  }
}
