package dev.ordeal.language;

import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the key {@code background} of a workload in a scenario file. Each setting becomes a
 * variable of its job.
 */
final class BackgroundForm {
  private static final Shape<String> SECONDS =
      Scalars.DURATION.map(time -> Double.toString(time.toMillis() / 1000.0));
  private static final Field<String> PAUSE =
      Field.optional("pause", SECONDS, "The time between two repetitions.");
  private static final Field<String> BUILTIN =
      Field.optional(
          "builtin",
          Scalars.oneOf("a script of pgbench", Builtin.class).map(Scalars::word),
          "One of pgbench's own scripts.");
  private static final Field<String> SCRIPT =
      Field.optional("script", Scalars.TEXT, "The text of your own script.");

  private static final List<Field<Map<String, String>>> KINDS =
      List.of(
          kind(
              "pgbench",
              "Transactions through the clients' route.",
              Field.optional("clients", Scalars.count(1, 1000), "The number of sessions."),
              Field.optional(
                  "rate",
                  Scalars.RATE.that(
                      rate -> rate > 0, "the rate must be above 0/s", "omit it for no limit"),
                  "The rate of transactions."),
              BUILTIN,
              SCRIPT),
          kind(
              "bulk-load",
              "Refills a table in one statement.",
              Field.optional(
                  "rows", Scalars.count(1, 100_000_000), "The number of rows, of about 300 bytes."),
              PAUSE),
          kind(
              "long-query",
              "An open cursor on each standby.",
              Field.optional("lasts", SECONDS, "How long it stays open."),
              PAUSE),
          kind("index-build", "Rebuilds the largest index concurrently.", PAUSE),
          kind("vacuum", "Freezes and analyzes all tables.", PAUSE),
          kind("checkpoint", "An immediate checkpoint on the primary.", PAUSE),
          kind(
              "base-backup",
              "A backup of the primary, which is discarded.",
              Field.optional(
                  "rate",
                  Scalars.BANDWIDTH
                      .that(
                          rate -> rate >= 32 << 10 && rate <= 1 << 30,
                          "invalid rate for pg_basebackup",
                          "use 32KB/s to 1GB/s")
                      .map(rate -> rate >> 10),
                  "The limit of its transfer rate."),
              PAUSE));

  static final Shape<List<BackgroundJob>> SHAPE =
      new Form("`background`", List.copyOf(KINDS))
          .map(values ->
              KINDS.stream()
                  .filter(values::has)
                  .map(
                      kind -> new BackgroundJob(values.keyOf(kind), kind.name(), values.need(kind)))
                  .toList());

  private enum Builtin {
    TPCB_LIKE,
    SIMPLE_UPDATE,
    SELECT_ONLY
  }

  private BackgroundForm() {}

  private static Field<Map<String, String>> kind(String name, String about, Field<?>... settings) {
    return Field.optional(
        name,
        Form.of("`" + name + "`", settings)
            .that(
                values -> !values.has(BUILTIN) || !values.has(SCRIPT),
                "`pgbench` runs one script",
                "use either `builtin` or `script`")
            .map(values ->
                Stream.of(settings)
                    .filter(values::has)
                    .collect(
                        Collectors.toMap(
                            key -> key.name().toUpperCase(Locale.ROOT),
                            key -> values.need(key).toString()))),
        about);
  }
}
