package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What the engine lacks for a copy is said with its place in the compose file. */
class CopyRequirementsTest {
  private static final String COMPOSE =
      """
      services:
        db1:
          image: team/patroni:4
          networks: { lan: { ipv4_address: 198.18.200.10 } }
        db2:
          image: team/patroni:4
        proxy:
          build: haproxy
      networks:
        lan:
          ipam:
            config: [ { subnet: 198.18.200.0/24 } ]
      """;
  private static final String MODEL =
      """
      {"name": "shop",
       "services": {
         "db1": {"image": "team/patroni:4", "networks": {"lan": {"ipv4_address": "198.18.200.10"}}},
         "db2": {"image": "team/patroni:4"},
         "proxy": {"build": {"context": "haproxy"}}},
       "networks": {
         "lan": {"name": "shop_lan", "ipam": {"config": [{"subnet": "198.18.200.0/24"}]}}}}
      """;

  @TempDir private Path folder;
  private final List<String> pulled = new ArrayList<>();

  private List<String> problems(
      String model, List<String> images, Optional<String> refusal, Map<String, List<String>> taken)
      throws IOException {
    var problems = new Problems();
    var requirements = requirements(model, problems);
    var engine = engine(images, refusal, taken, List.of());
    assertThat(requirements.checkImages(engine, Set.of("db1", "db2", "proxy"))).isEmpty();
    requirements.checkSubnets(engine);
    return problems.inOrder().stream().map(Problem::toString).toList();
  }

  private CopyRequirements requirements(String model, Problems problems) throws IOException {
    Path file = Files.writeString(folder.resolve("docker-compose.yml"), COMPOSE);
    return new CopyRequirements(
        JsonMapper.shared().readTree(model), new ComposePlaces(file, "compose.yml"), problems);
  }

  private CopyRequirements.Resources engine(
      List<String> images,
      Optional<String> refusal,
      Map<String, List<String>> taken,
      List<String> declaredVolumes) {
    return new InventedResources(images::contains, _ -> declaredVolumes, refusal, taken, pulled);
  }

  private List<String> problemsOfFilling(String model, List<String> declaredVolumes)
      throws IOException {
    var problems = new Problems();
    requirements(model, problems)
        .checkDisks(
            List.of("db1", "db2"),
            new Position("full.yaml", 5, 3),
            engine(List.of("team/patroni:4"), Optional.empty(), Map.of(), declaredVolumes));
    return problems.inOrder().stream().map(Problem::toString).toList();
  }

  @Test
  void data_outside_volumes_have_no_disk_that_can_be_filled() throws IOException {
    assertThat(problemsOfFilling(MODEL, List.of()))
        .containsExactly(
            "full.yaml:5:3: cannot fill a disk: the data directory of db1, db2 is not on a volume;"
                + " mount a volume for it in `compose.yml`");
    assertThat(problemsOfFilling(MODEL, List.of("/var/lib/postgresql/data"))).isEmpty();

    String mounted =
        MODEL.replace(
            "\"db1\": {",
            "\"db1\": {\"volumes\": [{\"type\": \"volume\", \"target\": \"/data\"}], ");
    assertThat(problemsOfFilling(mounted, List.of()))
        .singleElement()
        .asString()
        .contains("the data directory of db2 is");
  }

  @Test
  void a_missing_image_is_pulled_once_and_one_that_is_built_is_left_to_compose()
      throws IOException {
    assertThat(problems(MODEL, List.of(), Optional.empty(), Map.of())).isEmpty();
    assertThat(pulled).containsExactly("db1");
    assertThat(problems(MODEL, List.of("team/patroni:4"), Optional.empty(), Map.of())).isEmpty();
    assertThat(pulled).hasSize(1);
  }

  @Test
  void an_image_that_cannot_be_pulled_is_a_problem_at_its_place() throws IOException {
    assertThat(problems(MODEL, List.of(), Optional.of("manifest unknown"), Map.of()))
        .containsExactly(
            "compose.yml:3:5: could not pull the missing image `team/patroni:4` of service `db1`:"
                + " manifest unknown; correct the name, load the image, or add `build`");
  }

  @Test
  void a_missing_image_is_no_problem_for_services_that_no_member_needs() throws IOException {
    var problems = new Problems();
    var engine = engine(List.of(), Optional.of("denied"), Map.of(), List.of());

    assertThat(requirements(MODEL, problems).checkImages(engine, Set.of()))
        .containsOnlyKeys("db1", "db2")
        .containsValue("its image `team/patroni:4` is missing and could not be pulled: denied");
    assertThat(problems.inOrder()).isEmpty();
    assertThat(pulled).hasSize(1);
  }

  @Test
  void a_member_may_share_the_network_of_a_service_that_is_no_member() throws IOException {
    String shared = MODEL.replace("\"db2\": {", "\"db2\": {\"network_mode\": \"service:proxy\", ");
    var original = JsonMapper.shared().readTree(shared);
    var problems = new Problems();

    requirements(shared, problems).checkMembers(List.of("db1", "db2"), original);
    assertThat(problems.inOrder()).isEmpty();

    requirements(shared, problems).checkMembers(List.of("db2", "proxy"), original);
    assertThat(problems.inOrder()).singleElement().asString().contains("`db2` needs an address");
  }

  @Test
  void an_image_that_must_not_be_pulled_is_not() throws IOException {
    String never = MODEL.replace("\"db1\": {", "\"db1\": {\"pull_policy\": \"never\", ");

    assertThat(problems(never, List.of(), Optional.empty(), Map.of()))
        .singleElement()
        .asString()
        .contains("of service `db1`: `pull_policy: never`");
    assertThat(pulled).isEmpty();
  }

  @Test
  void a_subnet_that_another_network_holds_is_a_problem_at_its_place() throws IOException {
    List<String> images = List.of("team/patroni:4");
    Map<String, List<String>> other =
        Map.of("bridge", List.of("198.18.0.0/24"), "crm_default", List.of("198.18.128.0/17"));

    assertThat(problems(MODEL, images, Optional.empty(), other))
        .containsExactly(
            "compose.yml:12:7: subnet 198.18.200.0/24, which the copy needs, is in use by network"
                + " `crm_default`; choose another subnet, or use another container engine");
    assertThat(
            problems(
                MODEL, images, Optional.empty(), Map.of("shop_lan", List.of("198.18.200.0/24"))))
        .singleElement()
        .asString()
        .endsWith("; stop the project with `docker compose down`, or use another container engine");
  }

  @Test
  void an_image_that_another_service_builds_is_not_demanded() throws IOException {
    String built = MODEL.replace("\"db2\": {", "\"db2\": {\"build\": {\"context\": \"db\"}, ");

    assertThat(problems(built, List.of(), Optional.of("denied"), Map.of())).isEmpty();
    assertThat(pulled).isEmpty();
  }

  @Test
  void an_image_of_the_user_is_not_pulled_again() throws IOException {
    String always =
        MODEL
            .replace("\"db2\": {", "\"db2\": {\"pull_policy\": \"build\", \"build\": {}, ")
            .replace("\"db1\": {", "\"db1\": {\"build\": {}, ");

    assertThat(problems(always, List.of("team/patroni:4"), Optional.empty(), Map.of())).isEmpty();
    assertThat(pulled).isEmpty();
  }

  @Test
  void a_member_in_the_network_of_the_machine_or_without_a_service_is_refused() throws IOException {
    String host = MODEL.replace("\"db2\": {", "\"db2\": {\"network_mode\": \"host\", ");
    var problems = new Problems();

    requirements(host, problems)
        .checkMembers(List.of("db1", "db2", "db3"), JsonMapper.shared().readTree(host));

    assertThat(problems.inOrder())
        .extracting(problem -> problem.position() + ": " + problem.message())
        .containsExactly(
            "compose.yml:1:1: the Compose project lacks services that the environment file names:"
                + " db3",
            "compose.yml:5:3: cannot copy a service with `network_mode: host`: `db2` needs an"
                + " address of its own");
  }

  @Test
  void fixed_addresses_in_a_network_of_this_machine_are_refused() throws IOException {
    String local = MODEL.replace("198.18.200.", "127.0.0.");

    assertThat(problems(local, List.of("team/patroni:4"), Optional.empty(), Map.of()))
        .singleElement()
        .asString()
        .contains("subnet 127.0.0.0/24, which the copy needs, overlaps a network of this machine");
  }

  @Test
  void fixed_addresses_need_a_subnet() throws IOException {
    String without = MODEL.replace("{\"subnet\": \"198.18.200.0/24\"}", "");

    assertThat(problems(without, List.of("team/patroni:4"), Optional.empty(), Map.of()))
        .singleElement()
        .asString()
        .contains("fixed addresses in the network `lan`, which has no subnet");
  }
}
