package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.InEveryTrial;
import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Made-up certifications and a key that everybody knows. */
final class Certifications {
  /** The first key of RFC 8032, section 7.1. */
  static final String KEY =
      """
      -----BEGIN PRIVATE KEY-----
      MC4CAQAwBQYDK2VwBCIEIJ1hsZ3v/VpguoRK9JLsLMREScVpezJpGXA7rAMcrn9g
      -----END PRIVATE KEY-----
      -----BEGIN PUBLIC KEY-----
      MCowBQYDK2VwAyEA11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=
      -----END PUBLIC KEY-----
      """;

  static final String SCENARIO =
      """
      scenario: the primary loses power
      environment: three-nodes
      workload: { writes: 100/s }
      steps:
        - power-off: leader
        - expect: { leader: another-node }
          within: 40s
      promises:
        writes-out: { at-most: 5s }
      """;

  private static final Promise WRITES_OUT =
      new Promise("primary-loses-power", "writes-out", "{ at-most: 5s }", "at most 5 s", "s");
  private static final Promise LEADERS =
      new Promise("primary-loses-power", "leaders-at-once", "{ at-most: 1 }", "at most 1", "1");

  private Certifications() {}

  static SigningKey key(Path folder) throws Exception {
    Path file = folder.resolve("known.pem");
    Files.writeString(file, KEY);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    return SigningKey.at(file);
  }

  /** A certification of {@code count} trials, of which one was inconclusive if there are many. */
  static Certification of(int count) {
    return of(count, "Failover of the orders database", SCENARIO);
  }

  static Certification of(int count, String name, String scenarioText) {
    var random = new SplittableRandom(7);
    List<TrialRecord> trials = new ArrayList<>();
    double[] values = new double[count];
    for (int i = 0; i < count; i++) {
      values[i] = Math.round((2.1 + random.nextDouble() + random.nextDouble()) * 1000) / 1000.0;
      boolean blind = i == 40;
      var found = new TreeMap<String, Found>();
      found.put(
          "writes-out",
          new Found(blind ? Outcome.INCONCLUSIVE : Outcome.PASS, OptionalDouble.of(values[i])));
      found.put("leaders-at-once", new Found(Outcome.PASS, OptionalDouble.of(1)));
      trials.add(
          new TrialRecord(
              "primary-loses-power",
              random.nextLong(1, 1L << 31),
              Math.round(random.nextDouble() * 2000) / 1000.0,
              blind ? Outcome.INCONCLUSIVE : Outcome.PASS,
              true,
              found,
              blind ? "writes-out: The run ended too early to say for how long." : "",
              blind
                  ? Optional.of(new KeptEvidence("evidence/primary-41", "ab".repeat(32)))
                  : Optional.empty(),
              Optional.of(
                  new Safety(
                      new Found(Outcome.PASS, OptionalDouble.of(0)),
                      new Found(Outcome.PASS, OptionalDouble.of(1)),
                      Optional.empty(),
                      Optional.empty()))));
    }
    Arrays.sort(values);
    int blind = count > 40 ? 1 : 0;
    return new Certification(
        3,
        name,
        Instant.parse("2026-12-22T08:00:00Z"),
        Instant.parse("2026-12-22T09:04:30Z"),
        Instant.parse("2027-03-22T09:04:30Z"),
        List.of(
            new Objective(
                WRITES_OUT,
                0.99,
                0.95,
                count,
                0,
                count,
                0,
                blind,
                blind == 0 ? Result.SHOWN : Result.NOT_SHOWN,
                Optional.of(
                    new Distribution(
                        5,
                        values[count - 1],
                        List.of(
                            quantile(values, 0.5, 0.42, 0.58),
                            quantile(values, 0.9, 0.85, 0.94),
                            new Quantile(
                                0.99,
                                values[(int) (0.99 * count)],
                                OptionalDouble.of(values[(int) (0.97 * count)]),
                                OptionalDouble.empty(),
                                Optional.empty())),
                        Optional.empty())))),
        List.of(new InEveryTrial(LEADERS, count, 0, 0, Result.SHOWN, Optional.empty())),
        trials,
        new Tested(
            "containers",
            "reference:2/0.5/0.75",
            new TreeMap<>(Map.of("ttl", 2.0, "loop_wait", 0.5, "retry_timeout", 0.75)),
            new TreeMap<>(
                Map.of(
                    "postgresql", "17.7",
                    "etcd", "3.5.16",
                    "haproxy", "3.0.11",
                    "reference-agent", "0.1.0",
                    "ordeal", "0.1.0, commit 2ac3f9960b1d",
                    "image ordeal/etcd:local", "sha256:" + "0c".repeat(32))),
            List.of(
                TestedFile.of(
                    FileKind.OBJECTIVES,
                    "orders.yaml",
                    "objective: Failover of the orders database\n"),
                TestedFile.of(FileKind.SCENARIO, "primary-loses-power.yaml", scenarioText),
                TestedFile.of(FileKind.ENVIRONMENT, "three-nodes.yaml", "nodes: 3\n"))),
        new TreeMap<>(
            Map.of("processors", "2", "memory", "24063 MiB", "kernel", "Linux 6.12", "java", "25")),
        Optional.of(new InstrumentError(Instant.parse("2026-12-22T07:55:00Z"), 20, 0.0041, 0.015)),
        List.of(
            "That writes are back within 5 s in more than 99 % of power losses.",
            "Times on real disks: data was kept in memory."),
        Optional.empty());
  }

  /** A certification of one trial with {@code count} promises. */
  static Certification withPromises(int count) {
    Certification one = of(1);
    return with(
        one, Collections.nCopies(count - 1, one.inEveryTrial().getFirst()), one.instrument());
  }

  static Certification measuredWith(Optional<InstrumentError> instrument) {
    Certification one = of(1);
    return with(one, one.inEveryTrial(), instrument);
  }

  private static Certification with(
      Certification one, List<InEveryTrial> inEveryTrial, Optional<InstrumentError> instrument) {
    return new Certification(
        one.schema(),
        one.name(),
        one.started(),
        one.ended(),
        one.validUntil(),
        one.objectives(),
        inEveryTrial,
        one.trials(),
        one.tested(),
        one.machine(),
        instrument,
        one.notShown(),
        one.plan());
  }

  private static Quantile quantile(double[] sorted, double share, double low, double high) {
    return new Quantile(
        share,
        sorted[(int) (share * sorted.length)],
        OptionalDouble.of(sorted[(int) (low * sorted.length)]),
        OptionalDouble.of(sorted[(int) (high * sorted.length)]),
        Optional.empty());
  }

  /** A certification of three trials, each of which had {@code safety}. */
  static Certification with(Safety safety) {
    Certification base = of(3);
    return new Certification(
        base.schema(),
        base.name(),
        base.started(),
        base.ended(),
        base.validUntil(),
        base.objectives(),
        base.inEveryTrial(),
        base.trials().stream().map(trial -> trial.with(safety)).toList(),
        base.tested(),
        base.machine(),
        base.instrument(),
        base.notShown(),
        base.plan());
  }
}
