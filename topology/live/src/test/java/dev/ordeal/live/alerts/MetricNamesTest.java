package dev.ordeal.live.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "up{job=\"a} b\"} == 0 | up",
        "max by (scope) (patroni_primary + patroni_standby_leader) == 0 | patroni_primary"
            + " patroni_standby_leader",
        "rate(job:errors:sum[5m:1m] offset 1h) > bool 1e+06 unless on (instance) group_left ()"
            + " pg_up | job:errors:sum pg_up",
        "time() - last_seen > 30 and absent(other) | last_seen other"
      })
  void only_the_metrics_of_an_expression_are_found(String expression, String names) {
    assertThat(String.join(" ", MetricNames.in(expression))).isEqualTo(names);
  }
}
