package dev.ordeal.containers.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.Plans;
import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class EtcdContainersTest {
  @Test
  void a_member_is_started_with_the_urls_of_all_members() {
    EnvironmentPlan plan = Plans.threeNodes();
    ContainerStore store = ContainerStore.of(plan.store().kind());
    assertThat(store.arguments(plan.store(), new NodeName("etcd2"), plan.security()))
        .contains(
            "--listen-client-urls=http://0.0.0.0:2379",
            "--advertise-client-urls=http://etcd2:2379",
            "--listen-peer-urls=http://0.0.0.0:2380",
            "--initial-advertise-peer-urls=http://etcd2:2380",
            "--initial-cluster=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380");
  }

  @Test
  void fsync_times_are_read_from_the_metrics() throws IOException {
    String metrics =
        """
        # TYPE etcd_disk_wal_fsync_duration_seconds histogram
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 7
        etcd_disk_wal_fsync_duration_seconds_sum 1.021
        etcd_disk_wal_fsync_duration_seconds_count 11
        """;
    assertThat(EtcdContainers.fsyncsIn(metrics)).isEqualTo(new ContainerStore.Fsyncs(1.021, 11));
  }

  @Test
  void a_missing_metric_is_an_error() {
    assertThatThrownBy(() -> EtcdContainers.fsyncsIn("")).isInstanceOf(IOException.class);
  }
}
