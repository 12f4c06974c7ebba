package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.Problems;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatroniYamlTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [no, On, "no", n, oN]       | [false, true, "no", "n", "oN"]
          [0644, 0x1F, 1_000, 1:30]   | [420, 31, 1000, 90]
          [089, 1e3, 0.5, -0b11]      | ["089", "1e3", 0.5, -3]
          {a: , b: ~, c: "null"}      | {"a": null, "b": null, "c": "null"}
          {ttl: 10, ttl: 30}          | {"ttl": 30}
          """)
  void values_are_those_of_yaml_1_1(String text, String expected) {
    var problems = new Problems();

    assertThat(PatroniYaml.read("f", text, problems).map(JsonWriter::of)).contains(expected);
    assertThat(problems.inOrder()).isEmpty();
  }
}
