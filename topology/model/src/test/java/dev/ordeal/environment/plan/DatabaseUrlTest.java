package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://app:a%40b+c@db1,[::1]:6432/my%20shop?target_session_attrs=primary&connect_timeout=3",
        "jdbc:postgresql://db1,[::1]:6432/my+shop?user=app&password=a%40b%2Bc&targetServerType=master",
        "host=db1,::1 port=,6432 dbname = 'my shop' user=app password=a@b+c"
            + " target_session_attrs=primary"
      })
  void every_notation_means_the_same(String text) {
    DatabaseUrl url = DatabaseUrl.parse(text);
    assertThat(url.hosts()).containsExactly("db1:5432", "[::1]:6432");
    assertThat(url.passwords()).containsExactly("a@b+c");
    assertThat(DatabaseUrl.parse(url.toString()))
        .hasToString(
            "dbname='my shop' host=db1,::1 port=,6432 target_session_attrs=primary user=app");
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql://db1?ssl=true, sslmode=require",
    "jdbc:postgresql://db1?ssl=true&stringtype=unspecified, sslmode=verify-full",
    "postgresql://db1?gssencmode=disable&sslmode=allow, sslmode=allow",
    "jdbc:postgresql://db1?targetServerType=secondary, target_session_attrs=standby",
    "jdbc:postgresql://db1?targetServerType=preferSecondary, target_session_attrs=prefer-standby"
  })
  void an_option_has_the_meaning_of_its_notation(String text, String meaning) {
    assertThat(DatabaseUrl.parse(text).with(Map.of("PGUSER", "app")))
        .hasToString("dbname=app host=db1 " + meaning + " user=app");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PGSERVICE",
        "PGHOSTADDR",
        "PGSSLCRL",
        "PGSSLCRLDIR",
        "PGGSSENCMODE",
        "PGREQUIREAUTH"
      })
  void a_variable_that_cannot_be_obeyed_is_refused(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DatabaseUrl.parse("host=db1").with(Map.of(name, "require")))
        .withMessageContaining(name);
  }

  @Test
  void variables_add_only_what_is_missing() {
    assertThat(
            DatabaseUrl.parse("postgresql://db1")
                .with(
                    Map.of(
                        "PGHOST",
                        "db2",
                        "PGPORT",
                        "5000",
                        "PGUSER",
                        "app",
                        "PGSSLMODE",
                        "require")))
        .hasToString("dbname=app host=db1 port=5000 sslmode=require user=app");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "db1",
        "postgresql://app:secret%@db1",
        "postgresql://app:secret/1@db1",
        "postgresql://app:1?secret@db1",
        "postgresql://app:1/secret@db1",
        "host=/tmp",
        "host=db1 port=70000",
        "host=db1 socketFactory=secret"
      })
  void an_invalid_one_is_refused_without_its_values(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DatabaseUrl.parse(text).with(Map.of()))
        .withMessageNotContaining("secret");
  }
}
