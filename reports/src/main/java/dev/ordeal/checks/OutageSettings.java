package dev.ordeal.checks;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the settings behind the longest phases of an outage, with their values. A setting is named
 * only if the run recorded it and it can account for the phase.
 */
final class OutageSettings {
  private static final int MOST_PHASES = 3;

  /** A phase below this share of the outage is not worth tuning. */
  private static final double LEAST_SHARE = 0.05;

  /** Checks, polls and timeouts add to the time that a setting prescribes. */
  private static final double MARGIN = 2;

  /** Stopping the WAL receivers and writing the votes follow the timeout of fast failover. */
  private static final double BALLOT_SECONDS = 0.25;

  private final RunDescription run;
  private final Outage outage;
  private final boolean leaderChanged;
  private final Optional<Takeovers.Kind> takeover;
  private final Optional<String> obstacle;

  /** Whether the proxy had marked the old primary down before the client phase began. */
  private final boolean wasMarkedDown;

  /**
   * False for agents without Patroni's settings, such as repmgr, if a step changed them, and if the
   * leader took its key again, so that no replica acted.
   */
  private final boolean agentTimingApplies;

  OutageSettings(Run run, Outage outage) {
    this.run = run.evidence().run();
    this.outage = outage;
    Optional<String> before = run.leaders().at(outage.fromNs());
    leaderChanged =
        before.isPresent()
            && outage.backAt().filter(next -> !next.equals(before.get())).isPresent();
    takeover = Takeovers.during(run, outage);
    obstacle = Takeovers.obstacle(run, outage.fromNs());
    wasMarkedDown =
        outage.phases().stream()
            .filter(part -> part.name().equals("client"))
            .anyMatch(part -> before.filter(old -> isDown(run, old, part.fromNs())).isPresent());
    agentTimingApplies =
        !this.run.agent().equals("other")
            && !run.leaders().lastUpTo(outage.fromNs()).map(Span::node).equals(outage.backAt())
            && run.faults().stream()
                .noneMatch(
                    step -> step.fault().equals("reconfigure") && step.askedNs() < outage.toNs());
  }

  private static boolean isDown(Run run, String node, long atNs) {
    return run.evidence()
        .of(Event.ProxySample.class)
        .filter(sample -> sample.backend().equals(Event.PRIMARY) && sample.node().equals(node))
        .filter(sample -> sample.atNs() <= atNs)
        .reduce((earlier, later) -> later)
        .filter(sample -> !sample.up())
        .isPresent();
  }

  /** Sentences without their periods, the longest phase first. */
  List<String> explain() {
    List<Outage.Part> known = outage.phases().stream().filter(Outage.Part::known).toList();
    Stream<String> longest =
        known.stream()
            .filter(part -> lengthNs(part) >= LEAST_SHARE * outage.lengthNs())
            .sorted(Comparator.comparingLong(OutageSettings::lengthNs).reversed())
            .limit(MOST_PHASES)
            .map(this::explain);
    long unknownNs = outage.lengthNs() - known.stream().mapToLong(OutageSettings::lengthNs).sum();
    boolean muchUnknown = leaderChanged && unknownNs >= LEAST_SHARE * outage.lengthNs();
    List<String> sentences = new ArrayList<>(longest.toList());
    if (muchUnknown) {
      unobserved(known).ifPresent(sentences::add);
    }
    obstacle
        .filter(_ -> takeover.isEmpty())
        .ifPresent(why -> sentences.add("Fast failover was not available: " + why));
    return sentences;
  }

  private String explain(Outage.Part part) {
    String took = DurationText.of(lengthNs(part));
    return "The %s phase took %s".formatted(part.name(), took)
        + cause(part.name())
            .map(cause ->
                lengthNs(part) / 1e9 <= MARGIN * cause.seconds()
                    ? ": " + cause.text()
                    : ", longer than the settings explain (" + cause.text() + "); see the logs")
            .orElse("");
  }

  /** The settings of the phases that no sensor saw. */
  private Optional<String> unobserved(List<Outage.Part> known) {
    String causes =
        Stream.of("detection", "election", "routing")
            .filter(phase -> known.stream().noneMatch(part -> part.name().equals(phase)))
            .flatMap(phase -> cause(phase).stream())
            .map(Cause::text)
            .collect(Collectors.joining("; "));
    return causes.isEmpty()
        ? Optional.empty()
        : Optional.of("Not every phase was observed; these settings apply: " + causes);
  }

  /**
   * The settings that bound a phase.
   *
   * @param seconds the longest time that they account for
   */
  private record Cause(double seconds, String text) {}

  private Optional<Cause> cause(String phase) {
    return switch (phase) {
      case "detection" -> detection();
      case "election" -> agent("loop_wait", "a replica may wait `loop_wait` (%s) before it acts");
      case "routing" -> run.proxyChecks().map(OutageSettings::markingUp);
      case "client" ->
          run.proxyChecks()
              .filter(checks -> !(wasMarkedDown && checks.shutdownSessions()))
              .map(OutageSettings::markingDown);
      default -> Optional.empty();
    };
  }

  /** No setting accounts for a key that was overwritten without a ballot. */
  private Optional<Cause> detection() {
    if (takeover.isEmpty()) {
      return agent("ttl", "the leader key expires `ttl` (%s) after its last renewal");
    }
    return takeover.get() == Takeovers.Kind.FAST_FAILOVER
        ? agent(
                "fast_failover_timeout",
                "the standbys vote after `fast_failover_timeout` (%s) of silence")
            .map(silence -> new Cause(silence.seconds() + BALLOT_SECONDS, silence.text()))
        : Optional.empty();
  }

  private Optional<Cause> agent(String setting, String sentence) {
    return Optional.ofNullable(run.agentTiming().get(setting))
        .filter(_ -> agentTimingApplies)
        .map(seconds -> new Cause(seconds, sentence.replace("%s", text(seconds))));
  }

  private static Cause markingUp(ProxyChecks checks) {
    return marking("the new primary up", checks, checks.downinter(), "rise", checks.rise());
  }

  private static Cause markingDown(ProxyChecks checks) {
    Cause down = marking("the old primary down", checks, checks.inter(), "fall", checks.fall());
    return checks.shutdownSessions()
        ? down
        : new Cause(
            Double.POSITIVE_INFINITY,
            down.text()
                + ", and without `on-marked-down shutdown-sessions` its sessions stay open until"
                + " the clients give up");
  }

  /**
   * @param first the interval before the first of the {@code count} checks
   */
  private static Cause marking(
      String what, ProxyChecks checks, double first, String setting, int count) {
    String firstName = first == checks.inter() ? "inter" : "downinter";
    String laterName = checks.fastinter() == checks.inter() ? "inter" : "fastinter";
    String formula =
        count == 1 || (first == checks.inter() && firstName.equals(laterName))
            ? "`%s` (%s) × `%s` (%d)".formatted(firstName, text(first), setting, count)
            : "`%s` (%s) + `%s` (%s) × (`%s` (%d) − 1)"
                .formatted(
                    firstName, text(first), laterName, text(checks.fastinter()), setting, count);
    return new Cause(
        first + (count - 1) * checks.fastinter(), "HAProxy marks " + what + " after " + formula);
  }

  private static long lengthNs(Outage.Part part) {
    return part.toNs() - part.fromNs();
  }

  private static String text(double seconds) {
    return DurationText.of(Duration.ofMillis(Math.round(seconds * 1000)));
  }
}
