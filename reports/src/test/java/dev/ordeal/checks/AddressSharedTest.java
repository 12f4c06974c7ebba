package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Sensor;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AddressSharedTest {
  private static final Check CHECK = new AddressShared(Duration.ofSeconds(2));

  @Test
  void a_short_overlap_holds() {
    Runs.passes(CHECK, run("+++++++++++---------", "----------++++++++++"));
  }

  @Test
  void a_long_overlap_is_broken_even_if_the_pair_changes() {
    Runs.fails(
        CHECK, run("+++++++++++++-------", "----------++++++++++"), "proxy1 and proxy2 had", "2.9");
    Runs.fails(
        CHECK, run("++++++++++++++++++++", "-----++-------------", "------++------------"), "2.9");
  }

  @Test
  void what_the_samples_leave_open_is_inconclusive() {
    Runs.cannotSay(CHECK, run("++++++++++++--------", "----------++++++++++"), "may have had");
    Runs.cannotSay(CHECK, run("++++++++++???-------", "----------++++++++++"), "may have had");
    Runs.cannotSay(
        CHECK, run("++++++++++++++++++++", "-----   ------------"), "No answer from proxy2");
    Runs.cannotSay(
        CHECK, run("--------------------", "--------------------"), "No member was seen");
    Runs.cannotSay(
        new AddressShared(Duration.ofMillis(50)),
        run("+".repeat(20), "-".repeat(20)),
        "may have had");
  }

  /** One character per second: held, not held, unknown, or no samples. */
  private static EvidenceBuilder run(String... members) {
    EvidenceBuilder run = Runs.failover();
    for (int number = 1; number <= members.length; number++) {
      run.sensor(0, Sensor.ADDRESS, "proxy" + number, 100);
      for (int tenth = 0; tenth < 200; tenth++) {
        char state = members[number - 1].charAt(tenth / 10);
        long atNs = tenth * 100_000_000L;
        if (state != ' ') {
          run.add(
              new Event.AddressSample(
                  atNs,
                  atNs,
                  "proxy" + number,
                  Optional.of(state == '+').filter(_ -> state != '?')));
        }
      }
    }
    return run;
  }
}
