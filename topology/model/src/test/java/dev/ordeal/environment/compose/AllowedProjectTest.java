package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A copy gets only what the allow-list permits, and the rest is reported. */
class AllowedProjectTest {
  @TempDir private Path folder;

  private JsonNode json(String text) {
    return JsonMapper.shared()
        .readTree(text.replace('\'', '"').replace("FOLDER", folder.toString()));
  }

  private AllowedProject withService(String settings) {
    return new AllowedProject(json("{'services': {'db': {" + settings + "}}}"));
  }

  private List<String> report(AllowedProject project) {
    return project.report(new ComposePlaces(folder.resolve("compose.yml"), "compose.yml"));
  }

  @Test
  void a_note_for_several_services_has_the_first_place_in_the_file() throws IOException {
    Files.writeString(
        folder.resolve("compose.yml"),
        "services:\n  web:\n    privileged: true\n  db:\n    privileged: true\n");
    var project =
        new AllowedProject(
            json("{'services': {'db': {'privileged': true}, 'web': {'privileged': true}}}"));

    assertThat(report(project))
        .singleElement()
        .asString()
        .startsWith("compose.yml:3:5: `privileged` of services web, db ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'next_version': 1                              | /next_version        | next_version
          'use_api_socket': true                         | /use_api_socket      | use_api_socket
          'network_mode': 'office'                       | /network_mode        | network_mode: office
          'pid': 'host'                                  | /pid                 | pid: host
          'ipc': 'container:db'                          | /ipc                 | ipc: container:db
          'uts': 'host'                                  | /uts                 | uts: host
          'cgroup': 'host'                               | /cgroup              | cgroup: host
          'userns_mode': 'host'                          | /userns_mode         | userns_mode: host
          'cap_add': ['SYS_TIME']                        | /cap_add/0           | cap_add: SYS_TIME
          'cap_add': ['ALL']                             | /cap_add/0           | cap_add: ALL
          'security_opt': ['seccomp=unconfined']         | /security_opt/0      | security_opt: seccomp=unconfined
          'devices': [{'source': '/dev/watchdog'}]       | /devices             | devices
          'oom_score_adj': -1000                         | /oom_score_adj       | oom_score_adj: -1000
          'logging': {'driver': 'syslog'}                | /logging             | logging
          'labels': {'autoheal': 'true'}                 | /labels              | labels
          'pull_policy': 'always'                        | /pull_policy         | pull_policy: always
          'volumes_from': ['container:db']               | /volumes_from/0      | volumes_from: container:db
          'post_start': [{'privileged': true}]           | /post_start/0/privileged | post_start.privileged
          'build': {'tags': ['db:1']}                    | /build/tags          | build.tags
          'build': {'cache_to': ['type=local']}          | /build/cache_to      | build.cache_to
          'build': {'network': 'office'}                 | /build/network       | build.network: office
          'deploy': {'replicas': 300}                    | /deploy/replicas     | deploy.replicas: 300
          'deploy': {'resources': {'reservations': {'devices': [{'count': 1}]}}} | /deploy/resources/reservations/devices | deploy.resources.reservations.devices
          'networks': {'lan': {'mac_address': '2:0:0:0:0:1'}} | /networks/lan/mac_address | networks.lan.mac_address
          'volumes': [{'type': 'npipe', 'target': '/p'}] | /volumes/0           | volumes: /p
          'volumes': [{'type': 'tmpfs', 'bind': {'propagation': 'shared'}}] | /volumes/0/bind/propagation | volumes.bind.propagation
          'volumes': [{'type': 'tmpfs', 'bind': {'selinux': 'Z'}}] | /volumes/0/bind/selinux | volumes.bind.selinux
          """)
  void a_setting_is_left_out_and_reported(String setting, String path, String words) {
    AllowedProject project = withService(setting);

    assertThat(json("{" + setting + "}").at(path).isMissingNode()).isFalse();
    assertThat(project.model().at("/services/db" + path).isMissingNode()).isTrue();
    assertThat(report(project))
        .singleElement()
        .asString()
        .contains("`" + words + "` of service db is not copied: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'cap_add': ['NET_ADMIN', 'cap_sys_nice'], 'security_opt': ['no-new-privileges:true']",
        "'network_mode': 'service:other', 'pid': 'service:other', 'ipc': 'shareable'",
        "'build': {'context': '/src', 'network': 'host', 'args': {'x-a': '1'}}",
        "'deploy': {'replicas': 1, 'resources': {'limits': {'cpus': 2, 'memory': '1024'}}}",
        "'networks': {'x-lan': null, 'back': {'aliases': ['pg'], 'ipv4_address': '198.18.9.9'}}",
        "'post_start': [{'command': ['true'], 'user': 'root'}], 'command': null"
      })
  void a_setting_that_stays_within_the_copy_is_kept(String settings) {
    AllowedProject project = withService(settings);

    assertThat(project.model().at("/services/db"))
        .isEqualTo(json("{" + settings + ", 'volumes': []}"));
    assertThat(report(project)).isEmpty();
  }

  @Test
  void what_has_no_effect_is_not_reported() {
    assertThat(report(withService("'privileged': false, 'x-note': 1, 'deploy': {'placement': {}}")))
        .isEmpty();
  }

  @Test
  void the_top_level_is_restricted_too_and_each_line_has_its_place() throws IOException {
    Files.writeString(
        folder.resolve("compose.yml"),
        """
        services:
          cloud:
            provider: { type: terraform }
        networks:
          lan: { external: true }
        volumes:
          data: { driver_opts: { device: /srv } }
        models: { chat: { model: small } }
        """);
    var project =
        new AllowedProject(
            json(
                """
                {'services': {'cloud': {'provider': {'type': 'terraform'}}, 'db': {'depends_on': {'cloud': {}}}},
                 'networks': {'lan': {'external': true}},
                 'volumes': {'data': {'driver_opts': {'device': '/srv'}}},
                 'models': {'chat': {'model': 'small'}}}
                """));

    assertThat(project.model())
        .isEqualTo(
            json(
                "{'services': {'db': {'depends_on': {}, 'volumes': []}}, 'networks': {'lan': {}},"
                    + " 'volumes': {'data': {}}}"));
    assertThat(report(project))
        .containsExactly(
            "compose.yml:3:5: `provider` of service cloud is not copied: it runs a program on this"
                + " machine; the whole service is omitted",
            "compose.yml:5:10: `external` of network lan is not copied: the copy has isolated"
                + " networks of its own",
            "compose.yml:7:11: `driver_opts` of volume data is not copied: the copy has volumes of"
                + " its own",
            "compose.yml:8:1: `models` is not copied: Ordeal does not support this setting in"
                + " a copy");
  }

  @Test
  void a_volume_that_is_bound_to_a_folder_becomes_a_mount_of_that_folder() {
    var project =
        new AllowedProject(
            json(
                """
                {'services': {'db': {'volumes': [
                   {'type': 'volume', 'source': 'data', 'target': '/data', 'volume': {}},
                   {'type': 'volume', 'source': 'data', 'target': '/wal', 'volume': {'subpath': 'wal'}},
                   {'type': 'volume', 'source': 'shared', 'target': '/shared'}]}},
                 'volumes': {
                   'data': {'driver': 'local', 'driver_opts': {'type': 'none', 'o': 'rw,bind', 'device': '/srv/db'}},
                   'shared': {'driver_opts': {'type': 'nfs', 'o': 'addr=files', 'device': '/export'}}}}
                """));

    assertThat(project.model().at("/services/db/volumes"))
        .extracting(mount -> mount.path("type").asString() + " " + mount.path("source").asString())
        .containsExactly("bind /srv/db", "bind /srv/db/wal", "volume shared");
    assertThat(project.model().path("volumes").propertyNames()).containsExactly("shared");
  }

  @Test
  void a_secret_is_no_way_to_mount_a_socket_or_to_create_a_folder() throws IOException {
    Files.writeString(folder.resolve("file"), "text");
    try (var listening = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listening.bind(UnixDomainSocketAddress.of(folder.resolve("socket")));
      var project =
          new AllowedProject(
              json(
                  """
                  {'services': {'db': {'secrets': [{'source': 'a'}, {'source': 'b'}, {'source': 'c'}]}},
                   'secrets': {'a': {'file': 'FOLDER/file'}, 'b': {'file': 'FOLDER/socket'}, 'c': {'file': 'FOLDER/gone'}}}
                  """));

      assertThat(project.model().at("/services/db/secrets")).isEmpty();
      assertThat(project.model().at("/services/db/volumes").findValuesAsString("target"))
          .containsExactly("/run/secrets/a", "/run/secrets/c");
      assertThat(report(project))
          .satisfiesExactly(
              line -> assertThat(line).contains("/socket`", "it is a socket"),
              line -> assertThat(line).contains("/gone`", "it does not exist"));
    }
  }

  @Test
  void only_a_bridge_network_keeps_its_subnet() {
    String ipam = "'ipam': {'config': [{'subnet': '198.18.9.0/24'}]}";
    String networks = "{'networks': {'a': {%1$s}, 'lan': {'driver': 'macvlan', %1$s}}}";

    assertThat(new AllowedProject(json(networks.formatted(ipam))).model().path("networks"))
        .isEqualTo(json("{'a': {" + ipam + "}, 'lan': {}}"));
  }

  @Test
  void each_container_of_a_scaled_service_is_a_service() {
    JsonNode services =
        new AllowedProject(
                json(
                    """
                    {'name': 'shop', 'services': {
                      'db': {'image': 'db:1', 'deploy': {'replicas': 2}, 'networks': {'lan': null}},
                      'base': {'image': 'db:1', 'build': {'context': '/a'}, 'scale': 0},
                      'proxy': {'depends_on': {'base': {}, 'db': {'condition': 'service_healthy'}}}}}
                    """))
            .model()
            .path("services");

    assertThat(services.propertyNames()).containsExactlyInAnyOrder("db", "db-2", "proxy");
    assertThat(services.findValues("replicas")).isEmpty();
    assertThat(services.at("/db-2/networks/lan/aliases")).isEqualTo(json("['db']"));
    assertThat(services.at("/db-2/build/context").asString()).isEqualTo("/a");
    assertThat(services.at("/proxy/depends_on").propertyNames()).containsExactly("db", "db-2");
  }

  private AllowedProject withMonitoring(String... members) {
    var project =
        new AllowedProject(
            json(
                """
                {'services': {
                  'db': {'pid': 'host', 'depends_on': {'setup': {}}},
                  'setup': {'use_api_socket': true},
                  'logs': {'volumes': [{'type': 'bind', 'source': 'FOLDER/docker.sock'}]},
                  'metrics': {'network_mode': 'host', 'privileged': true},
                  'sidecar': {'network_mode': 'service:metrics'},
                  'graphs': {'depends_on': {'metrics': {}}}}}
                """));
    project.omitServicesOfMachine(List.of(members));
    return project;
  }

  @Test
  void services_that_serve_this_machine_are_omitted_unless_a_member_needs_them() {
    AllowedProject project = withMonitoring("db");

    assertThat(project.model().path("services").propertyNames())
        .containsExactly("db", "setup", "graphs");
    assertThat(project.model().at("/services/graphs/depends_on")).isEmpty();
    assertThat(report(project))
        .contains(
            "compose.yml:1:1: service metrics is not copied: it uses the network of this machine")
        .noneMatch(line -> line.contains("privileged"));
  }

  @Test
  void what_could_be_a_member_stays_while_the_members_are_unknown() {
    assertThat(withMonitoring().omitted()).containsOnlyKeys("metrics", "sidecar");
  }
}
