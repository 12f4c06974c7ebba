package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.configuration.values.DcsSection;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.yaml.Problems;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsulSectionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          dc: west                                      | http://127.0.0.1:8500
          host: consul_1                                | http://consul_1:8500
          host: 'consul:8600'                           | http://consul:8600
          host: 'consul:8600', port: 8501, scheme: https | https://consul:8501
          host: '[::1]:8600'                            | http://[::1]:8600
          url: 'https://consul/', host: other, port: 1  | https://consul:8500
          """)
  void the_address_follows_patronis_precedence(String keys, String address) {
    assertThat(read(keys).address()).isEqualTo(URI.create(address));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          host: 'a:8500,b:8500'        | `consul.host` is `a:8500,b:8500`; expected host:port of one
          host: 'http://consul:8500'   | `consul.host` is `http://consul:8500`; expected host:port
          host: 'con sul'              | `consul.host` is `con sul`; expected host:port
          url: 'consul:8500'           | `consul.url` is `consul:8500`; expected http://host:port
          port: 70000                  | `consul.port` is `70000`; expected an integer
          consistency: eventual        | expected one of default, consistent, stale
          service_check_interval: 5    | is `5`; expected a duration with its unit, such as 5s
          service_check_interval: 0s   | is `0s`; expected a duration with its unit
          """)
  void an_invalid_value_is_one_problem(String keys, String message) {
    var problems = new Problems();
    ConsulSection.of(Local.section("consul", "consul: {" + keys + "}", problems));
    assertThat(problems.inOrder()).singleElement().asString().contains(message);
  }

  @Test
  void the_defaults_are_patronis() {
    assertThat(read("host: consul")).isEqualTo(ConsulSection.at(URI.create("http://consul:8500")));
    assertThat(read("register_service: true").service())
        .contains(new ConsulSection.Service(List.of(), "5s", Optional.empty()));
  }

  @Test
  void a_certificate_authority_turns_verification_on() {
    assertThat(read("verify: false").verify()).isFalse();
    assertThat(read("verify: false, cacert: /ca.crt").verify()).isTrue();
  }

  @Test
  void every_setting_has_a_variable() {
    Map<String, String> variables =
        Map.ofEntries(
            Map.entry("PATRONI_CONSUL_HOST", "consul"),
            Map.entry("PATRONI_CONSUL_PORT", "8501"),
            Map.entry("PATRONI_CONSUL_SCHEME", "https"),
            Map.entry("PATRONI_CONSUL_TOKEN", "secret\n"),
            Map.entry("PATRONI_CONSUL_VERIFY", "false"),
            Map.entry("PATRONI_CONSUL_CERT", "/own.crt"),
            Map.entry("PATRONI_CONSUL_KEY", "/own.key"),
            Map.entry("PATRONI_CONSUL_DC", "west"),
            Map.entry("PATRONI_CONSUL_CONSISTENCY", "stale"),
            Map.entry("PATRONI_CONSUL_CHECKS", "[serfHealth]"),
            Map.entry("PATRONI_CONSUL_REGISTER_SERVICE", "on"),
            Map.entry("PATRONI_CONSUL_SERVICE_TAGS", "west, blue"),
            Map.entry("PATRONI_CONSUL_SERVICE_CHECK_INTERVAL", "1m30s"),
            Map.entry("PATRONI_CONSUL_SERVICE_CHECK_TLS_SERVER_NAME", "db.example"));
    DcsSection section = Local.of(Local.MINIMAL.replaceAll("etcd3:.*\n", ""), variables).dcs();
    assertThat(section)
        .isEqualTo(
            new ConsulSection(
                URI.create("https://consul:8501"),
                Optional.of("secret"),
                new TlsFiles(
                    Optional.of(Path.of("/own.crt")),
                    Optional.of(Path.of("/own.key")),
                    Optional.empty(),
                    Optional.empty()),
                false,
                Optional.of("west"),
                "stale",
                List.of("serfHealth"),
                Optional.of(
                    new ConsulSection.Service(
                        List.of("blue", "west"), "1m30s", Optional.of("db.example")))));
    assertThat(section.toString()).doesNotContain("secret");
  }

  private static ConsulSection read(String keys) {
    var problems = new Problems();
    Optional<ConsulSection> section =
        ConsulSection.of(Local.section("consul", "consul: {" + keys + "}", problems));
    assertThat(problems.inOrder()).isEmpty();
    return section.orElseThrow();
  }
}
