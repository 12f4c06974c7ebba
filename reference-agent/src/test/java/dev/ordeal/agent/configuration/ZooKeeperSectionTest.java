package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Permission;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Verification;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZooKeeperSectionTest {
  private static final String WITHOUT_STORE = Local.MINIMAL.replaceAll("(?m)^etcd3:.*\n", "");
  private static final List<HostAndPort> HOSTS =
      List.of(new HostAndPort("zk1", 2181), new HostAndPort("::1", 2182));
  private static final ZooKeeperSection SECURED =
      new ZooKeeperSection(
          HOSTS,
          "",
          Optional.of(
              new TlsFiles(
                  Optional.of(Path.of("/a.crt")),
                  Optional.of(Path.of("/a.key")),
                  Optional.of("hidden"),
                  Optional.of(Path.of("/ca.crt")))),
          Verification.NONE,
          Map.of(
              "CN=db.example.org", Set.of(Permission.ALL),
              "CN=monitor", Set.of(Permission.READ, Permission.WRITE)),
          Map.of("digest", "agent:secret"));

  private static DcsSection read(String section) {
    return Local.of(WITHOUT_STORE + "zookeeper: " + section, Map.of()).dcs();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[zk1, '[::1]:2182']", "'zk1:2181, [::1]:2182'"})
  void hosts_are_a_list_or_separated_by_commas(String hosts) {
    assertThat(read("{hosts: %s, cert: /unused}".formatted(hosts)))
        .isEqualTo(ZooKeeperSection.only(HOSTS));
  }

  @Test
  void the_check_of_host_names_can_be_switched_off() {
    assertThat(((ZooKeeperSection) read("{hosts: zk1, verify_hostname: false}")).verify())
        .isEqualTo(Verification.AUTHORITY);
  }

  @Test
  void a_path_may_follow_the_last_host() {
    assertThat(read("{hosts: 'zk1,[::1]:2182/a/b'}"))
        .isEqualTo(
            new ZooKeeperSection(
                HOSTS, "/a/b", Optional.empty(), Verification.HOST_NAME, Map.of(), Map.of()));
  }

  @Test
  void every_setting_is_read_and_no_secret_is_printed() {
    DcsSection section =
        read(
            """
            {hosts: [zk1, '[::1]:2182'], use_ssl: true, cacert: /ca.crt, cert: /a.crt, key: /a.key,
              key_password: hidden, verify: false, auth_data: {digest: 'agent:secret'},
              set_acls: {CN=db.example.org: [ALL], CN=monitor: [read, WRITE]}}
            """);
    assertThat(section).isEqualTo(SECURED).asString().doesNotContain("hidden", "secret");
  }

  @Test
  void every_setting_has_a_variable() {
    Map<String, String> variables =
        Map.of(
            "PATRONI_ZOOKEEPER_HOSTS", "'zk1:2181','[::1]:2182'",
            "PATRONI_ZOOKEEPER_USE_SSL", "true",
            "PATRONI_ZOOKEEPER_CACERT", "/ca.crt",
            "PATRONI_ZOOKEEPER_CERT", "/a.crt",
            "PATRONI_ZOOKEEPER_KEY", "/a.key",
            "PATRONI_ZOOKEEPER_KEY_PASSWORD", "hidden",
            "PATRONI_ZOOKEEPER_VERIFY", "false",
            "PATRONI_ZOOKEEPER_SET_ACLS", "{CN=db.example.org: [ALL], CN=monitor: [READ, WRITE]}",
            "PATRONI_ZOOKEEPER_AUTH_DATA", "digest: 'agent:secret'");
    assertThat(Local.of(WITHOUT_STORE, variables).dcs()).isEqualTo(SECURED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {use_ssl: true}                        | `zookeeper.hosts` is missing; list the members
          {hosts: []}                            | expected host:port for each member
          {hosts: 'zk1:port'}                    | `zookeeper.hosts` is `zk1:port`; expected host:port
          {hosts: 'http://zk1:2181'}             | expected host:port for each member
          {hosts: zk1, set_acls: {CN=a: [RAED]}} | expected a list of READ, WRITE
          {hosts: zk1, auth_data: {sasl: agent}} | is a mapping; expected user:password for sasl
          """)
  void a_wrong_setting_gives_one_line(String section, String message) {
    Path file = Local.file(WITHOUT_STORE + "zookeeper: " + section);
    assertThatThrownBy(() -> ConfigurationReader.read(Optional.of(file), Map.of("HOME", "/")))
        .isInstanceOf(BadConfiguration.class)
        .message()
        .hasLineCount(1)
        .contains(message);
  }
}
