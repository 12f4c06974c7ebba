package dev.ordeal.assess.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DerivedEnvironmentTest {
  @Test
  void one_address_of_etcd_is_only_a_seed(@TempDir Path folder) throws IOException {
    PlantedWeakness.write(folder, ",198.18.0.22:2379,198.18.0.23:2379", "");
    var problems = new Problems();
    UserFile file = UserFile.read(folder.resolve("patroni.yml"), problems).orElseThrow();
    assertThat(
            new DerivedEnvironment(List.of(file), ClusterFacts.UNKNOWN, folder)
                .keys
                .at("/store/members")
                .asInt())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"etcd3, ETCD", "zookeeper, ZOOKEEPER", "consul, CONSUL"})
  void the_store_has_the_timers_of_its_product(String section, StoreKind kind, @TempDir Path folder)
      throws IOException {
    Path patroni =
        Files.writeString(
            folder.resolve("patroni.yml"),
            "scope: shop\nname: one\n%s: { hosts: a }\nbootstrap: { dcs: { ttl: 30 } }\n"
                .formatted(section));
    var problems = new Problems();
    UserFile file = UserFile.read(patroni, problems).orElseThrow();
    Path environment =
        Files.writeString(
            folder.resolve("derived.yaml"),
            Subject.yaml(new DerivedEnvironment(List.of(file), ClusterFacts.UNKNOWN, folder).keys));

    assertThat(EnvironmentReader.read(environment, problems).map(plan -> plan.store().timers()))
        .as("%s", problems.inOrder())
        .contains(StoreTimers.ofProduct(kind));
  }
}
