package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerivedEnvironmentTest {
  @Test
  void one_address_of_etcd_is_only_a_seed(@TempDir Path folder) throws IOException {
    PlantedWeakness.write(folder, ",198.18.0.22:2379,198.18.0.23:2379", "");
    var problems = new Problems();
    UserFile file = UserFile.read(folder.resolve("patroni.yml"), problems).orElseThrow();
    assertThat(new DerivedEnvironment(List.of(file), folder).keys.at("/store/members").asInt())
        .isEqualTo(3);
  }
}
