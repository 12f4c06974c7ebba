package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.engine.RecordedEngine;
import dev.ordeal.environment.UnsupportedProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyInputsTest {
  @Test
  void a_writable_folder_of_a_member_is_refused_if_it_cannot_be_copied(@TempDir Path folder)
      throws IOException {
    Files.write(folder.resolve("large"), new byte[2 << 20]);
    var inputs = new CopyInputs(1, List.of(folder));
    inputs.withoutData("db", folder.toString());

    assertThatThrownBy(() ->
            inputs.fill(new RecordedEngine(_ -> {}).engine(), "receiver", "helper", "db"::equals))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("larger than 1 MB; increase `disk`");
  }
}
