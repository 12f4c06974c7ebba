package dev.ordeal.live.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.store.Metrics;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LiveEtcdTest {
  @Test
  void fsync_times_are_read_from_the_metrics() throws IOException {
    String metrics =
        """
        # TYPE etcd_disk_wal_fsync_duration_seconds histogram
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 7
        etcd_disk_wal_fsync_duration_seconds_sum 1.021
        etcd_disk_wal_fsync_duration_seconds_count 11
        """;
    assertThat(LiveEtcd.fsyncsIn(new Metrics(metrics)))
        .isEqualTo(new StoreProbes.Fsyncs(1.021, 11));
  }

  @Test
  void a_missing_metric_is_an_error() {
    assertThatThrownBy(() -> LiveEtcd.fsyncsIn(new Metrics(""))).isInstanceOf(IOException.class);
  }
}
