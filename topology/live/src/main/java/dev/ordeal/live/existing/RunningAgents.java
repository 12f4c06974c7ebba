package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.AgentPlan.Kind;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.yaml.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The agents of a cluster that already runs, as they report themselves.
 *
 * @param kind Patroni if any member runs it, since its minimums then apply to all
 * @param except the members that run the other agent
 * @param times those in effect
 */
record RunningAgents(
    Kind kind, SortedMap<String, Kind> except, AgentTimes configured, AgentTimes times) {
  /**
   * A member that does not answer is not considered.
   *
   * @throws UnsupportedProject if {@code api} does not answer
   */
  static RunningAgents of(PatroniApi api, Map<String, MemberEndpoints> members) {
    Kind asked = api.agent().orElseThrow(() -> unreadable(api, "the status", "/patroni"));
    SortedMap<String, Kind> kinds = new TreeMap<>();
    members.forEach((name, member) ->
        member
            .restApi()
            .flatMap(url -> new PatroniApi(url).agent())
            .ifPresent(kind -> kinds.put(name, kind)));
    Kind kind = kinds.containsValue(Kind.PATRONI) ? Kind.PATRONI : asked;
    kinds.values().removeIf(kind::equals);
    return new RunningAgents(
        kind,
        kinds,
        api.configuredTimes(kind == Kind.PATRONI)
            .orElseThrow(() -> unreadable(api, "the timings", "/config")),
        api.times(kind == Kind.PATRONI)
            .orElseThrow(() -> unreadable(api, "the timings", "/config")));
  }

  private static UnsupportedProject unreadable(PatroniApi api, String what, String path) {
    return new UnsupportedProject("could not read " + what + " at " + api.url() + path);
  }

  /** The key {@code agent} of an environment file. */
  String line() {
    return "agent: { kind: %s, ttl: %s, loop-wait: %s, retry-timeout: %s%s }"
        .formatted(
            word(kind),
            Quantity.text(times.timeToLive()),
            Quantity.text(times.loopWait()),
            Quantity.text(times.retryTimeout()),
            except.isEmpty()
                ? ""
                : except.entrySet().stream()
                    .map(each -> each.getKey() + ": " + word(each.getValue()))
                    .collect(Collectors.joining(", ", ", except: { ", " }")));
  }

  List<String> notes() {
    return times.equals(configured)
        ? List.of()
        : List.of(
            "%s uses %s instead of the configured %s"
                .formatted(
                    kind == Kind.PATRONI ? "Patroni" : "the reference agent",
                    text(times),
                    text(configured)));
  }

  private static String word(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static String text(AgentTimes times) {
    return "ttl %s, loop_wait %s, retry_timeout %s"
        .formatted(
            Quantity.text(times.timeToLive()),
            Quantity.text(times.loopWait()),
            Quantity.text(times.retryTimeout()));
  }
}
