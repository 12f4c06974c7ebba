package dev.ordeal.promises;

import dev.ordeal.checks.AlertFires;
import dev.ordeal.checks.BackupRestores;
import dev.ordeal.checks.ChangesDelivered;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.LongestPause;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import java.time.Duration;
import java.util.List;

/** The syntax of the promises that have several keys of their own. */
final class PromiseForms {
  private static final Field<Duration> LONGEST =
      Field.required("at-most", Scalars.DURATION, "The longest pause of any write.");
  private static final Field<Duration> MEDIAN =
      Field.optional(
          "median", Scalars.DURATION, "The bound on the median pause of the changes of leader.");

  private static final Field<Integer> DUPLICATES =
      Field.optional(
          "duplicates",
          Scalars.count(0, 1_000_000),
          "The most changes that may arrive again. Default: any.");
  private static final Field<Integer> ORPHANS =
      Field.optional(
          "orphans",
          Scalars.count(0, 1_000_000),
          "The most changes that may arrive and be lost in a failover. Default: any.");
  private static final Field<Duration> PAUSE =
      Field.optional(
          "pause", Scalars.DURATION, "The longest time without a new change. Default: any.");

  private static final Field<List<String>> TO =
      Field.optional(
          "to",
          Shapes.oneOrMore("moments", Scalars.TEXT),
          "`latest`, which is the default, or the names of restore points.");
  private static final Field<Duration> RESTORE_TIME =
      Field.optional("within", Scalars.DURATION, "The maximum time of a restore.");
  private static final Field<Duration> LOSING =
      Field.optional(
          "losing",
          Scalars.DURATION,
          "Restores the archive as it is, and allows the loss of the writes of this last period.");
  private static final Field<String> QUERY =
      Field.optional("query", Scalars.TEXT, "SQL to run on the restored server.");
  private static final Field<String> RESULT =
      Field.optional("result", Scalars.TEXT, "Its expected output.");

  private static final Field<List<String>> ALERT =
      Field.optional(
          "alert",
          Shapes.oneOrMore("alerts", Scalars.TEXT),
          "The names of the alerts that must all fire. Default: any one.");
  private static final Field<Duration> ALERT_TIME =
      Field.required("within", Scalars.DURATION, "The maximum time after the first fault.");

  private PromiseForms() {}

  static Shape<Check> longestPause(String name) {
    return form(name, LONGEST, MEDIAN)
        .map(values -> new LongestPause(values.need(LONGEST), values.get(MEDIAN)));
  }

  static Shape<Check> changesDelivered(String name) {
    return form(name, DUPLICATES, ORPHANS, PAUSE)
        .map(values ->
            new ChangesDelivered(values.get(DUPLICATES), values.get(ORPHANS), values.get(PAUSE)));
  }

  static Shape<Check> backupRestores(String name) {
    return form(name, TO, RESTORE_TIME, LOSING, QUERY, RESULT)
        .that(
            values -> values.has(QUERY) == values.has(RESULT),
            "`query` and `result` belong together",
            "give both or neither")
        .map(values ->
            new BackupRestores(
                values.get(TO, List.of(BackupRestores.LATEST)).stream().distinct().toList(),
                values.get(RESTORE_TIME),
                values.get(LOSING),
                values
                    .get(QUERY)
                    .map(sql -> new BackupRestores.Query(sql, values.need(RESULT).strip()))));
  }

  static Shape<Check> alertFires(String name) {
    return form(name, ALERT, ALERT_TIME)
        .map(values -> new AlertFires(values.get(ALERT, List.of()), values.need(ALERT_TIME)));
  }

  private static Form form(String name, Field<?>... keys) {
    return Form.of("`" + name + "`", keys);
  }
}
