package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.StoredJson;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class TestedSetupTest {
  private static final TestedFile CONFIGURATION =
      TestedFile.of(
          FileKind.CONFIGURATION,
          "crash-configuration.json",
          """
          {"name": "shop", "nodes": ["a", "b"], "replication": {"mode": "ASYNCHRONOUS"}}
          """);

  private static TestedSetup setup(String agent, TestedFile... files) {
    ObjectNode json = StoredJson.LINES.valueToTree(Certifications.of(1));
    json.set(
        "tested",
        StoredJson.LINES.valueToTree(
            new Tested("containers", agent, new TreeMap<>(), new TreeMap<>(), List.of(files))));
    return new TestedSetup(StoredJson.LINES.treeToValue(json, Certification.class));
  }

  @Test
  void an_agent_that_ordeal_does_not_know_is_not_called_patroni() {
    assertThat(setup("patroni:20/1/3", CONFIGURATION).agent())
        .isEqualTo("Patroni (patroni:20/1/3)");
    assertThat(setup("other", CONFIGURATION).agent())
        .isEqualTo("the project's own agent, which Ordeal does not know (other)");
  }

  @Test
  void the_settings_of_a_copy_are_only_declared() {
    assertThat(setup("other", CONFIGURATION).environment()).doesNotContain("Compose");
    var hashes = TestedFile.of(FileKind.CONFIGURATION, "compose.yaml.sha256", "");
    assertThat(setup("other", CONFIGURATION, hashes).environment())
        .endsWith("(a copy of a Compose project, as its environment file describes it)");
  }

  @Test
  void defaults_are_not_stated_as_the_settings_of_an_existing_cluster() {
    String text = CONFIGURATION.text().replace("\"nodes\"", "\"existing\": {}, \"nodes\"");
    var existing = TestedFile.of(FileKind.CONFIGURATION, CONFIGURATION.path(), text);
    assertThat(setup("other", existing).environment())
        .isEqualTo("shop: an existing cluster, whose settings Ordeal did not check");
  }
}
