package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarrierThreadsTest {
  @ParameterizedTest
  @CsvSource({"2, 8", "16, 16"})
  void their_number_is_raised_and_never_lowered(int before, int after) {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    try {
      scheduler.setParallelism(before);

      CarrierThreads.raiseForContainers();

      assertThat(scheduler.getParallelism()).isEqualTo(after);
    } finally {
      scheduler.setParallelism(usual);
    }
  }
}
