package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyIsolatedTest {
  private static final Check CHECK = new ProxyIsolated();
  private static final Event ISOLATED =
      new Event.ProxyProcess(19_990_000_000L, "proxy1", false, 0, true, true, true, 2);

  @Test
  void an_isolated_process_passes() {
    Runs.passes(CHECK, Runs.failover().add(ISOLATED));
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, true, true, true, runs as root",
    "false, 64, true, true, true, has capabilities",
    "false, 0, false, true, true, may gain privileges",
    "false, 0, true, false, true, has no chroot",
    "false, 0, true, true, false, writable root"
  })
  void each_flaw_breaks_it_even_if_it_appears_later(
      boolean root,
      long capabilities,
      boolean noNew,
      boolean chroot,
      boolean readOnly,
      String flaw) {
    var later =
        new Event.ProxyProcess(
            19_995_000_000L, "proxy1", root, capabilities, noNew, chroot, readOnly, 2);
    Runs.fails(CHECK, Runs.failover().add(ISOLATED).add(later), flaw);
  }

  @Test
  void a_proxy_that_was_not_inspected_is_inconclusive() {
    Runs.cannotSay(CHECK, Runs.failover(), "proxy1 was not inspected");
  }
}
