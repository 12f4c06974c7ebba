package com.example;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.junit.ScenarioTests;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OrdersTest {
  @AutoClose static final ScenarioTests TESTS = new ScenarioTests(Path.of("target/runs"));

  static final Path POWER_LOSS = Path.of("src/test/scenarios/primary-loses-power.yaml");

  @Test
  void with_timeouts_the_pool_follows_the_failover() {
    TESTS.with(database -> new Orders(database, true)).run(POWER_LOSS);
  }

  @Test
  void without_timeouts_it_hangs() {
    ScenarioTests defaults = TESTS.with(database -> new Orders(database, false));
    String report = assertThrows(AssertionError.class, () -> defaults.run(POWER_LOSS)).getMessage();
    assertTrue(report.contains("service-restored (to 95 % within 10 s): broken"), report);
  }
}
