package dev.ordeal.containers.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.evidence.Event;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

class ProcessAuditTest {
  @Test
  void reads_an_isolated_process() {
    String output =
        "Uid:\t100\t100\t100\t100\n"
            + "Threads:\t2\n"
            + "CapPrm:\t0000000000000000\n"
            + "NoNewPrivs:\t1\n"
            + "RootOptions: ro,relatime\n";
    assertThat(ProcessAudit.parse(1, "proxy", output))
        .isEqualTo(new Event.ProxyProcess(1, "proxy", false, 0, true, true, true, 2));
  }

  @Test
  void a_saved_user_id_of_root_counts() {
    String output =
        "Uid:\t100\t100\t0\t100\n"
            + "Threads:\t1\n"
            + "CapPrm:\t00000000000000c0\n"
            + "NoNewPrivs:\t0\n"
            + "OwnRoot: 1\n"
            + "RootOptions: rw,errors=remount-ro\n";
    assertThat(ProcessAudit.parse(1, "proxy", output))
        .isEqualTo(new Event.ProxyProcess(1, "proxy", true, 0xc0, false, false, false, 1));
  }

  @Test
  void no_output_is_no_result() {
    assertThatThrownBy(() -> ProcessAudit.parse(1, "proxy", ""))
        .isInstanceOf(NoSuchElementException.class);
  }
}
