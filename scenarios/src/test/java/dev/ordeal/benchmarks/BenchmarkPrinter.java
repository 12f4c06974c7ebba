package dev.ordeal.benchmarks;

import static dev.ordeal.terminal.TextTable.number;
import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.calibration.Calibration;
import dev.ordeal.checks.Outcome;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.world.DurationText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the results of measurements. */
final class BenchmarkPrinter {
  private static final List<Double> QUANTILES = List.of(50.0, 90.0, 99.0, 99.9, 100.0);

  private BenchmarkPrinter() {}

  static void print(Calibration found, PrintWriter out) {
    out.println(
        TextTable.bordered(
            found.rows(),
            List.of(
                number("actual", row -> DurationText.milliseconds(row.planted())),
                number("measured", row -> DurationText.milliseconds(row.measured())),
                number("error", BenchmarkPrinter::error))));
    limit(
        "largest error " + DurationText.difference(found.worst()),
        found.isGood(),
        "±" + DurationText.of(Calibration.TOLERANCE),
        out);
  }

  private static String error(Calibration.Row row) {
    return row.outcome() == Outcome.PASS
        ? DurationText.difference(row.error())
        : Outcome.INCONCLUSIVE.text();
  }

  /** {@code memory 900 MiB: within the limit of 1024 MiB}. */
  private static void limit(String measured, boolean isGood, String limit, PrintWriter out) {
    out.println(measured + (isGood ? ": within" : ": OUTSIDE") + " the limit of " + limit);
  }

  static void print(AtRest found, PrintWriter out) {
    List<AtRest.Part> rows = new ArrayList<>(found.parts());
    rows.add(found.total());
    rows.addAll(found.agents());
    out.println(
        TextTable.bordered(
            rows,
            List.of(
                text("part", AtRest.Part::name),
                number("memory", row -> row.memoryBytes() == 0 ? "" : mebibytes(row.memoryBytes())),
                number("CPU, sensors off", row -> percent(row.closed())),
                number("CPU, sensors on", row -> percent(row.open())),
                number("difference", row -> percent(row.sensors())))));
    AtRest.Part total = found.total();
    out.println("CPU use is in percent of one core");
    limit(
        "total memory " + mebibytes(total.memoryBytes()),
        total.memoryBytes() <= AtRest.MEMORY_LIMIT,
        mebibytes(AtRest.MEMORY_LIMIT),
        out);
    limit(
        "CPU use of the sensors " + percent(total.sensors()),
        total.sensors() <= AtRest.SENSORS_LIMIT,
        percent(AtRest.SENSORS_LIMIT),
        out);
    limit(
        "highest memory use of an agent " + mebibytes(found.agentMemoryBytes()),
        found.agentMemoryBytes() <= AtRest.AGENT_MEMORY_LIMIT,
        mebibytes(AtRest.AGENT_MEMORY_LIMIT),
        out);
    limit(
        "highest CPU use of an agent " + percent(found.agentCores()),
        found.agentCores() <= AtRest.AGENT_LIMIT,
        percent(AtRest.AGENT_LIMIT),
        out);
    limit(
        "slowest of %d agent starts %s"
            .formatted(found.starts().size(), DurationText.seconds(found.slowestStart())),
        found.slowestStart().compareTo(AtRest.START_LIMIT) <= 0,
        DurationText.of(AtRest.START_LIMIT),
        out);
  }

  static void print(Turnover found, PrintWriter out) {
    out.println(
        TextTable.bordered(
            found.rows(),
            List.of(
                text("operation", Turnover.Row::what),
                number("count", row -> String.valueOf(row.times().size())),
                number("minimum", row -> DurationText.seconds(row.least())),
                number("median", row -> DurationText.seconds(row.median())),
                number("maximum", row -> DurationText.seconds(row.most())),
                number("limit", row -> DurationText.seconds(row.limit())),
                text("", row -> row.isGood() ? "within" : "OUTSIDE"))));
  }

  static void print(SimulationUse.Block block, PrintWriter out) {
    out.printf(
        Locale.ROOT,
        "%d runs: %d s simulated in %s (CPU time %s), %.0f simulated seconds per CPU second%n",
        block.runs(),
        block.simulated().toSeconds(),
        DurationText.seconds(block.wall()),
        DurationText.seconds(block.cpu()),
        block.speed());
    out.flush();
  }

  static void print(SimulationUse found, PrintWriter out) {
    limit(
        String.format(Locale.ROOT, "speed %.0f simulated seconds per CPU second", found.speed()),
        found.speed() >= SimulationUse.SPEED_LIMIT,
        String.format(Locale.ROOT, "at least %.0f", SimulationUse.SPEED_LIMIT),
        out);
    limit(
        String.format(
            Locale.ROOT,
            "memory of a finished run %.1f MiB",
            found.bytesPerRun() / (double) (1 << 20)),
        found.bytesPerRun() <= SimulationUse.RUN_MEMORY_LIMIT,
        mebibytes(SimulationUse.RUN_MEMORY_LIMIT),
        out);
    limit(
        "memory growth in %d runs %+d KiB".formatted(found.runsBetween(), found.growth() >> 10),
        found.growth() <= SimulationUse.GROWTH_LIMIT,
        (SimulationUse.GROWTH_LIMIT >> 10) + " KiB",
        out);
  }

  static void print(Throughput found, PrintWriter out) {
    out.println(
        TextTable.bordered(
            found.rounds(),
            List.of(
                number("with Toxiproxy", row -> perSecond(row.throughLinks())),
                number("without", row -> perSecond(row.withoutLinks())),
                number("ratio", row -> ratio(row.ratio())))));
    out.printf(
        "median round: %s with Toxiproxy, %s without, ratio %s%n",
        perSecond(found.median().throughLinks()),
        perSecond(found.median().withoutLinks()),
        ratio(found.median().ratio()));
  }

  static void print(FastFailoverCost found, PrintWriter out) {
    out.println(
        TextTable.bordered(
            found.rounds(),
            List.of(
                number("on", row -> perSecond(row.on())),
                number("off", row -> perSecond(row.off())),
                number("ratio", row -> ratio(row.ratio())))));
    limit(
        "median ratio of the throughputs " + percent(found.median().ratio()),
        found.median().ratio() >= FastFailoverCost.LEAST_RATIO,
        "at least " + percent(FastFailoverCost.LEAST_RATIO),
        out);
    limit(
        "highest CPU use of an idle agent " + percent(found.agentCores()),
        found.agentCores() <= FastFailoverCost.AGENT_LIMIT,
        percent(FastFailoverCost.AGENT_LIMIT),
        out);
  }

  static void print(ScheduleSlip found, PrintWriter out) {
    out.println(
        TextTable.bordered(
            QUANTILES,
            List.of(
                text("share of writes", quantile -> share(quantile)),
                number(
                    "maximum delay",
                    quantile -> DurationText.milliseconds(found.atMost(quantile))))));
    out.printf(
        "%d writes sent, %d not sent, %d failed: the schedule was %s%n",
        found.late().getTotalCount(),
        found.notSent(),
        found.failed(),
        found.isGood() ? "kept" : "NOT kept");
  }

  private static String share(double quantile) {
    return quantile == 100
        ? "all"
        : String.format(Locale.ROOT, "%.1f", quantile).replaceFirst("\\.0$", "") + " %";
  }

  private static String mebibytes(long bytes) {
    return (bytes >> 20) + " MiB";
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f %%", share * 100);
  }

  private static String perSecond(double writes) {
    return String.format(Locale.ROOT, "%.0f/s", writes);
  }

  private static String ratio(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
