package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.containers.AgentContainer;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the contract on real servers. The tests run in a container, because the agent accesses its
 * server through processes and files; this class only reports their results. {@code
 * -Dordeal.contract=REGEX} selects tests by name.
 */
@Tag("container")
@Tag("full")
final class PostgresServerIT {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String REPORT = "/tmp/report";
  private static final String NAMES = System.getProperty("ordeal.contract", ".");
  private static final Path LOG = Path.of("target/postgres-contract.log").toAbsolutePath();

  @TestFactory
  Stream<DynamicTest> contract() throws IOException {
    Results answer = runTests();
    Files.writeString(LOG, answer.log());
    Map<String, String> byName = failures(answer.report());
    return ContractRunner.tests(NAMES).stream()
        .map(test ->
            dynamicTest(
                test.getName(),
                () ->
                    assertThat(byName.get(test.getName()))
                        .as("the failure; the log of the servers is %s", LOG)
                        .isEqualTo("")));
  }

  /**
   * @param log of all servers
   */
  private record Results(String report, String log) {}

  private static Results runTests() {
    try (AgentContainer container = new AgentContainer()) {
      container.addClasses(ContractRunner.class.getPackage());
      container.addLibraryOf(Test.class);
      container.addLibraryOf(org.junit.platform.commons.annotation.Testable.class);
      container.addLibraryOf(org.apiguardian.api.API.class);
      container.addLibraryOf(org.opentest4j.AssertionFailedError.class);
      container.addLibraryOf(org.assertj.core.api.Assertions.class);
      ExecAnswer answer =
          container.java(
              LIMIT,
              ContractRunner.class,
              AgentContainer.DATA,
              AgentContainer.TEMPLATE,
              AgentContainer.PASSWORDS,
              REPORT,
              NAMES);
      return new Results(container.read(REPORT), answer.errors());
    }
  }

  /** The failure of each test by its name; empty for a passed one. */
  private static Map<String, String> failures(String report) {
    Map<String, String> failures = new LinkedHashMap<>();
    String name = "";
    for (String line : report.lines().toList()) {
      if (line.startsWith(ContractRunner.TEST)) {
        name = line.substring(ContractRunner.TEST.length());
        failures.put(name, "");
      } else if (line.startsWith(ContractRunner.INDENT)) {
        failures.merge(name, line.strip() + "\n", String::concat);
      }
    }
    return failures;
  }
}
