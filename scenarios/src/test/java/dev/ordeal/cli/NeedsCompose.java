package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Downloads Docker Compose if it is missing, as the launcher does. */
public final class NeedsCompose implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    String script = Path.of(System.getProperty("ordeal.home"), "docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
  }
}
