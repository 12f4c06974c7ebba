package dev.ordeal.containers;

import dev.ordeal.environment.plan.Plans;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestClassOrder;

/**
 * The tests that need three nodes under Patroni and leave them steady. They share one environment,
 * since a start takes longer than most of them.
 */
@Tag("container")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class SharedEnvironmentIT {
  private static Started started;

  @BeforeAll
  static void start() {
    started = new Started(Plans.named("shared"));
  }

  @AfterAll
  static void end() {
    started.close();
  }

  @Nested
  @Order(1)
  class Listening extends ListeningChecks {
    Listening() {
      super(SharedEnvironmentIT.started);
    }
  }

  @Nested
  @Order(2)
  class LinkFaults extends LinkFaultChecks {
    LinkFaults() {
      super(SharedEnvironmentIT.started);
    }
  }

  @Nested
  @Order(3)
  @Tag("full")
  class ProcessFaults extends ProcessFaultChecks {
    ProcessFaults() {
      super(SharedEnvironmentIT.started);
    }
  }
}
