package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.EnvironmentPlan;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a copy takes over from the user's project, and what it leaves out. */
class CopiedProjectTest {
  private static final EnvironmentPlan PLAN = ComposePlans.demo(Path.of("docker-compose.yml"));

  @TempDir private Path folder;
  private final ObjectNode original = JsonMapper.shared().createObjectNode();

  @BeforeEach
  void name_the_services() {
    original.put("name", "shop");
    ObjectNode services = original.putObject("services");
    ComposePlan.of(PLAN)
        .members()
        .keySet()
        .forEach(member -> services.putObject(member).put("image", member + ":1"));
  }

  private ObjectNode service(String name) {
    return (ObjectNode) original.path("services").path(name);
  }

  private CopiedProject project() {
    TreeMap<String, Ipv4Range> ranges =
        new TreeMap<>(Map.of("default", Ipv4Range.parse("198.18.64.0/22")));
    var settings =
        new CopiedProject.Settings(
            "ordeal-shop-1",
            Map.of("dev.ordeal", "ordeal-shop-1"),
            "toxiproxy",
            "/inputs",
            new InventedResources(
                image -> !image.startsWith("missing"),
                image -> image.equals("patroni3:1") ? List.of("/data") : List.of()));
    JsonNode allowed = new AllowedProject(original).model();
    return new CopiedProject(PLAN, allowed, settings, new CopyAddresses(PLAN, allowed, ranges));
  }

  @Test
  void nothing_is_left_that_could_meet_the_original() {
    ObjectNode patroni = service("patroni1").put("container_name", "db").put("hostname", "db1");
    patroni.putArray("ports").addObject().put("target", 5432).put("published", "5432");
    service("haproxy").putArray("links").add("patroni1:database").add("patroni2");
    patroni.put("privileged", true).putObject("labels").put("traefik.enable", "true");
    original.putObject("networks").putObject("default").put("name", "office").put("external", true);
    JsonNode copy = project().model();
    JsonNode service = copy.path("services").path("patroni1");
    assertThat(service.propertyNames()).doesNotContain("ports", "privileged", "networks");
    assertThat(service.path("container_name").asString()).isEqualTo("ordeal-shop-1-patroni1");
    assertThat(service.path("network_mode").asString())
        .isEqualTo("service:ordeal-network-patroni1");
    assertThat(copy.path("networks").path("default").path("name").asString())
        .isEqualTo("ordeal-shop-1-default");
    assertThat(copy.path("services").valueStream())
        .allMatch(
            each -> each.path("labels").path("dev.ordeal").asString().equals("ordeal-shop-1"));
    JsonNode network = copy.path("services").path("ordeal-network-patroni1");
    assertThat(network.path("hostname").asString()).isEqualTo("db1");
    assertThat(network.path("networks").path("default").path("aliases").valueStream())
        .extracting(JsonNode::asString)
        .as("others find it by every name it had")
        .containsExactly("patroni1", "db", "database");
  }

  @Test
  void the_address_of_ordeals_own_connections_has_a_name_beside_the_users_hosts() {
    service("patroni1").putArray("extra_hosts").add("backup=198.18.9.9");

    JsonNode hosts = project().model().at("/services/ordeal-network-patroni1/extra_hosts");

    assertThat(hosts).hasSize(2);
    assertThat(hosts.path(0).asString()).isEqualTo("backup=198.18.9.9");
    assertThat(hosts.path(1).asString()).matches("ordeal-client-1:[\\d.]+\\.1");
  }

  @Test
  void what_could_be_written_belongs_to_the_copy() throws IOException {
    Path file = Files.writeString(folder.resolve("patroni.yml"), "scope: demo\n");
    Path socket = folder.resolve("docker.sock");
    try (var listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listening.bind(UnixDomainSocketAddress.of(socket));
      var mounts = service("patroni1").putArray("volumes");
      mounts.addObject().put("type", "bind").put("source", file.toString()).put("target", "/p.yml");
      mounts.addObject().put("type", "bind").put("source", folder.toString()).put("target", "/db");
      mounts.addObject().put("type", "bind").put("source", socket.toString()).put("target", "/s");
      mounts.addObject().put("type", "volume").put("source", "wal").put("target", "/wal");
      service("patroni2")
          .putArray("volumes")
          .addObject()
          .put("type", "volume")
          .put("source", "wal")
          .put("target", "/archive");
      CopiedProject project = project();
      JsonNode services = project.model().path("services");
      assertThat(mounts(services.path("patroni1")))
          .containsExactly(
              "bind /inputs/input1-writable /p.yml false",
              "volume volume1 /db false",
              "volume volume2 /wal false");
      assertThat(mounts(services.path("patroni2")))
          .as("shared as in the original")
          .containsExactly("volume volume2 /archive false");
      assertThat(mounts(services.path("patroni3")))
          .as("declared by the image")
          .containsExactly("volume volume3 /data false");
      assertThat(project.volumes().holding("patroni1", Path.of("/db/pg/data")))
          .contains(Path.of("volume1/pg/data"));
      assertThat(project.volumes().holding("patroni1", Path.of("/home"))).isEmpty();
    }
  }

  private static List<String> mounts(JsonNode service) {
    return service
        .path("volumes")
        .valueStream()
        .map(mount ->
            "%s %s %s %s"
                .formatted(
                    mount.path("type").asString(),
                    mount.path("source").asString(),
                    mount.path("target").asString(),
                    mount.path("read_only").asBoolean(false)))
        .toList();
  }

  private void add(String service, String json) {
    ((ObjectNode) original.path("services"))
        .withObjectProperty(service)
        .setAll(
            (ObjectNode)
                JsonMapper.shared()
                    .readTree(json.replace('\'', '"').replace("FOLDER", folder.toString())));
  }

  @Test
  void an_existing_image_does_not_replace_a_build_since_its_files_may_have_changed() {
    add("haproxy", "{'build': {'context': '/c'}}");

    assertThat(project().model().at("/services/haproxy/image").asString())
        .startsWith("ordeal-copy/");
  }

  @Test
  void an_image_that_is_built_gets_no_name_of_the_user() {
    add(
        "patroni1",
        "{'image': 'db:1', 'pull_policy': 'build', 'build': {'context': '/a', 'tags': ['db:2']}}");
    add("patroni2", "{'image': 'db:1'}");
    add(
        "patroni3",
        "{'image': 'missing:1', 'build': {'context': '/b', 'additional_contexts': {'base':"
            + " 'service:haproxy'}}}");
    add("haproxy", "{'pull_policy': 'always'}");

    JsonNode services = project().model().path("services");
    var images = new CopyImages(new AllowedProject(original).model());
    JsonNode builds = images.buildProject().path("services");

    assertThat(services.valueStream()).noneMatch(each -> each.has("build"));
    assertThat(services.at("/patroni1/image")).isEqualTo(builds.at("/patroni1/image"));
    assertThat(images.toBuild()).containsExactly("patroni1", "patroni3");
    assertThat(builds.valueStream())
        .hasSize(2)
        .allMatch(each -> each.path("image").asString().startsWith("ordeal-copy/"))
        .noneMatch(each -> each.path("build").has("tags"));
    assertThat(services.at("/patroni2/image")).isEqualTo(services.at("/patroni1/image"));
    assertThat(services.at("/haproxy/image").asString()).isEqualTo("haproxy:1");
    assertThat(services.at("/haproxy/pull_policy").asString()).isEqualTo("never");
    assertThat(builds.at("/patroni3/build/additional_contexts/base").asString())
        .isEqualTo("docker-image://haproxy:1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"office", "bridge", "host", "container:db"})
  void a_side_service_stays_in_a_namespace_that_gets_the_firewall(String mode) {
    add("backup", "{'image': 'backup:1', 'network_mode': '" + mode + "'}");
    add("sidecar", "{'image': 'backup:1', 'network_mode': 'service:backup'}");

    CopiedProject project = project();
    JsonNode services = project.model().path("services");

    String owner = "ordeal-side-network-backup";
    assertThat(services.at("/backup/network_mode").asString()).isEqualTo("service:" + owner);
    assertThat(services.at("/sidecar/network_mode").asString()).isEqualTo("service:" + owner);
    assertThat(services.path(owner).path("networks").propertyNames()).containsExactly("default");
    assertThat(project.foundation()).contains(owner);
    assertThat(project.names().networkOwners())
        .contains(services.path(owner).path("container_name").asString());
  }

  @Test
  void a_toxiproxy_of_the_user_runs_beside_that_of_the_copy() {
    add("toxiproxy", "{'image': 'toxiproxy:2'}");

    assertThat(project().model().findValuesAsString("container_name")).doesNotHaveDuplicates();
  }

  @Test
  void programs_that_watch_the_engine_are_told_to_ignore_every_container() {
    add(
        "haproxy",
        "{'labels': {'traefik.enable': 'true', 'autoheal': 'true', 'caddy': 'db.example'}}");

    assertThat(project().model().path("services").valueStream())
        .allSatisfy(each -> {
          assertThat(each.at("/labels/traefik.enable").asString()).isEqualTo("false");
          assertThat(each.at("/labels/autoheal").asString()).isEqualTo("False");
          assertThat(each.path("labels").has("caddy")).isFalse();
        });
  }

  @Test
  void no_service_of_the_user_mounts_a_folder_or_volume_of_the_user() {
    original.putObject("volumes").putObject("sockets").put("name", "shop_sockets");
    add(
        "haproxy",
        """
        {'volumes': [
          {'type': 'bind', 'source': 'FOLDER', 'target': '/conf', 'read_only': true},
          {'type': 'volume', 'source': 'sockets', 'target': '/sockets', 'read_only': true},
          {'type': 'bind', 'source': '/', 'target': '/host', 'read_only': true},
          {'type': 'bind', 'source': 'FOLDER/missing', 'target': '/key', 'read_only': true,
           'bind': {'create_host_path': true}}]}
        """);

    JsonNode copy = project().model();

    assertThat(mounts(copy.at("/services/haproxy")))
        .containsExactly(
            "bind /inputs/input1 /conf true",
            "bind /inputs/input2 /sockets true",
            "volume volume1 /host true",
            "volume volume2 /key true");
    assertThat(mounts(copy.at("/services/ordeal-inputs")))
        .as("only what cannot be sent from here")
        .containsExactly("volume input2-original /from/input2 true", "volume inputs /inputs false");
    assertThat(copy.at("/volumes/input2-original/name").asString()).isEqualTo("shop_sockets");
    assertThat(copy.findValuesAsString("create_host_path")).containsOnly("false");
  }

  @Test
  void what_one_service_writes_another_reads() throws IOException {
    Files.writeString(folder.resolve("ca.crt"), "text");
    add(
        "setup",
        "{'image': 'a', 'volumes': [{'type': 'bind', 'source': 'FOLDER', 'target': '/out'}]}");
    add(
        "patroni1",
        "{'volumes': [{'type': 'bind', 'source': 'FOLDER', 'target': '/in', 'read_only': true}]}");

    CopiedProject project = project();

    assertThat(mounts(project.model().at("/services/setup")))
        .containsExactly("volume volume1 /out false");
    assertThat(mounts(project.model().at("/services/patroni1")))
        .containsExactly("volume volume1 /in true");
    assertThat(project.volumes().fill()).endsWith("exact", "volume1", "input1");
  }

  @Test
  void volumes_from_shares_the_volumes_of_the_copy() {
    add("backup", "{'image': 'patroni3:1', 'volumes_from': ['patroni3:ro', 'container:db']}");

    JsonNode services = project().model().path("services");

    assertThat(mounts(services.path("patroni3"))).containsExactly("volume volume1 /data false");
    assertThat(mounts(services.path("backup"))).containsExactly("volume volume1 /data true");
    assertThat(services.path("backup").has("volumes_from")).isFalse();
  }

  @Test
  void a_volume_that_the_engine_lacks_is_the_copy_s_own() {
    add(
        "haproxy",
        "{'volumes': [{'type': 'volume', 'source': 'new', 'target': '/new', 'read_only': true}]}");

    assertThat(mounts(project().model().at("/services/haproxy")))
        .containsExactly("volume volume1 /new true");
  }

  @Test
  void a_member_gets_the_links_of_the_namespace_in_which_it_runs() {
    add("pod", "{'image': 'pause'}");
    add("patroni1", "{'network_mode': 'service:pod'}");

    JsonNode services = project().model().path("services");

    assertThat(services.at("/patroni1/network_mode").asString())
        .isEqualTo(services.at("/pod/network_mode").asString())
        .isEqualTo("service:ordeal-network-patroni1");
    assertThat(services.at("/ordeal-network-patroni1/networks/default/aliases").valueStream())
        .extracting(JsonNode::asString)
        .containsExactly("pod", "shop-pod-1");
  }
}
