package dev.ordeal.assess.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Position;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HbaLinesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          host replication copier 198.18.0.0/24 md5             | 198.18.0.7 | true
          host replication copier 198.18.0.1/24 md5             | 198.18.0.7 | true
          host replication copier 198.18.0.9/0 md5              | 198.18.9.7 | true
          hostssl replication all 198.18.0.0 255.255.255.0 cert | 198.18.0.7 | true
          host all,replication +robots samenet md5              | 198.18.0.7 | true
          host replication copier 198.18.1.0/24 md5             | db2        | true
          include_dir hba                                       | 198.18.0.7 | true
          host replication copier 198.18.1.0/24 md5             | 198.18.0.7 | false
          host replication other 198.18.0.0/24 md5              | 198.18.0.7 | false
          host all all 0.0.0.0/0 md5                            | 198.18.0.7 | false
          host replication copier 127.0.0.1/32 md5              | db2        | false
          host replication copier all reject                    | db2        | false
          local replication copier trust                        | db2        | false
          """)
  void a_line_refuses_replication_only_if_that_is_certain(
      String line, String host, boolean admits) {
    var lines = new HbaLines(new Position("patroni.yml", 1, 1), List.of(List.of(line.split(" "))));

    assertThat(lines.admit(HbaLines.REPLICATION, Optional.of("copier"), host)).isEqualTo(admits);
  }
}
