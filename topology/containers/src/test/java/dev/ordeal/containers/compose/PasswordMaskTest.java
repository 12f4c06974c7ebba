package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class PasswordMaskTest {
  private static final String MODEL =
      """
      {"services": {"db": {
         "environment": {
           "PGPASSWORD_STANDBY": "of a $$variable",
           "APP_USER": "shopper", "APP_PASSWORD": "shopper",
           "PATRONI_CONFIGURATION": "replication: { username: copier, password: in-yaml-text }",
           "DSN": "postgresql://app:in-an-address@db/shop"},
         "volumes": [{"type": "bind", "source": "FOLDER/patroni.yml"}]}},
       "secrets": {"one": {"file": "FOLDER/one"}}}
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          + echo of a $variable                         | + echo ********
          in-yaml-text in-an-address                    | ******** ********
          in a file, in-a-secret                        | ********, ********
          POSTGRES_PASSWORD=postgres                    | POSTGRES_PASSWORD=********
          {"user": "a", "password": "b c"}              | {"user": "a", "password": ********}
          STATEMENT: CREATE USER a PASSWORD 'b'         | STATEMENT: CREATE USER a PASSWORD ********
          connecting to postgres://a:b@db:5432/shop     | connecting to postgres://a:********@db:5432/shop
          password authentication failed for "postgres" | password authentication failed for "postgres"
          shopper has password_encryption = md5         | shopper has password_encryption = md5
          """)
  void passwords_are_hidden_and_names_are_not(String line, String expected) throws IOException {
    Files.writeString(folder.resolve("patroni.yml"), "rewind:\n  password: 'in a file'\n");
    Files.writeString(folder.resolve("one"), "in-a-secret\n");
    var mask =
        new PasswordMask(
            ComposePlan.of(ComposePlans.demo(folder.resolve("compose.yml"))),
            JsonMapper.shared().readTree(MODEL.replace("FOLDER", folder.toString())));

    assertThat(mask.apply(line)).isEqualTo(expected);
  }
}
