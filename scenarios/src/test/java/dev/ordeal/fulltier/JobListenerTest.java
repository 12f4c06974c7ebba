package dev.ordeal.fulltier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.ordeal.fulltier.JobResults.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class JobListenerTest {
  private static final String SAMPLE = "dev.ordeal.fulltier.JobListenerTest#isSample";

  @TempDir private Path folder;

  @EnabledIf(SAMPLE)
  static class LibraryIT {
    @TestFactory
    List<DynamicTest> library() {
      return List.of(
          dynamicTest("a/broken.yaml", () -> fail("two primaries")),
          dynamicTest("held.yaml on consul", () -> {}),
          dynamicTest("unfit.yaml", Assumptions::abort));
    }
  }

  @EnabledIf(SAMPLE)
  static class FailsAtItsEnd {
    @TestFactory
    List<DynamicTest> tests() {
      return List.of(dynamicTest("inner.yaml", () -> {}));
    }

    @AfterAll
    static void cleanUp() {
      fail("a container is left");
    }
  }

  static boolean isSample(ExtensionContext context) {
    return context.getConfigurationParameter(SAMPLE).isPresent();
  }

  @Test
  void each_run_of_the_library_has_its_own_result() throws IOException {
    JobResults results = run(LibraryIT.class);
    assertThat(results.read("a/broken.yaml").map(JobResults.Entry::status)).hasValue(Status.FAILED);
    assertThat(results.read("held.yaml on consul").map(JobResults.Entry::status))
        .hasValue(Status.PASSED);
    assertThat(results.read("unfit.yaml").map(JobResults.Entry::status)).hasValue(Status.SKIPPED);
  }

  @Test
  void another_class_has_one_result_that_includes_its_cleanup() throws IOException {
    JobResults results = run(FailsAtItsEnd.class);
    JobResults.Entry entry = results.read("FailsAtItsEnd").orElseThrow();
    assertThat(entry.status()).isEqualTo(Status.FAILED);
    assertThat(entry.detail()).contains("a container is left");
    assertThat(results.read("inner.yaml")).isEmpty();
  }

  private JobResults run(Class<?> sample) {
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(sample))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .configurationParameter(SAMPLE, "true")
                .build(),
            new JobListener(Optional.of(folder)));
    return new JobResults(folder);
  }
}
