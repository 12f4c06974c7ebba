package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that mean what they mean under Patroni. */
class PatroniMeaningTest {
  @ParameterizedTest
  @ValueSource(strings = {"recovery_conf", "parameters"})
  void a_recovery_target_does_not_reach_a_replica(String section) {
    Map<String, Object> written =
        Map.of(
            "Recovery_Target_Name",
            "before",
            "recovery_target_timeline",
            3,
            "restore_command",
            "cp");
    DynamicReader.Reading reading =
        DynamicReader.read(Map.of("postgresql", Map.of(section, written)), Local.minimal(), false);
    assertThat(reading.settings().postgresql().recoveryParameters())
        .containsOnlyKeys("restore_command");
    assertThat(reading.settings().postgresql().parameters())
        .doesNotContainKey("recovery_target_name");
    assertThat(reading.warnings()).hasSize(2).allMatch(each -> each.contains("is ignored"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          keep_data: true, no_leader: 1, level: 3      | --keep_data=True --no_leader=1 --level=3 --scope=x
          keep_data: true, no_leader: 1, no_params: on | ''
          no_params: false, delta: true                | --no_params=False --delta=True --scope=x
          """)
  void a_replica_method_gets_its_own_keys_as_arguments(String keys, String arguments) {
    CustomMethod method =
        Local.withPostgresql("create_replica_methods: [mine]\nmine: {command: copy, " + keys + "}")
            .postgresql()
            .replicaMethods()
            .custom()
            .get("mine");
    assertThat(String.join(" ", Objects.requireNonNull(method).commandLine(List.of("--scope=x"))))
        .isEqualTo(("copy " + arguments).strip());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gssencmode: require                      | gssencmode
          sslmode: verify_full                     | sslmode
          sslnegotiation: direct                   | sslnegotiation
          sslrootcert: system, sslmode: verify-ca  | sslrootcert
          """)
  void connection_options_that_cannot_be_obeyed_are_refused(String options, String named) {
    String yaml = Local.MINIMAL.replace("password: hidden", options);
    assertThatThrownBy(() -> ConfigurationReader.read(Optional.empty(), Local.variable(yaml)))
        .isInstanceOfSatisfying(
            BadConfiguration.class,
            bad -> assertThat(bad.lines()).singleElement().asString().contains(named));
  }
}
