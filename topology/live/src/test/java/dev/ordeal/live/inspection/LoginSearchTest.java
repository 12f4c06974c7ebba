package dev.ordeal.live.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.live.inspection.LoginSearch.Accepted;
import dev.ordeal.live.inspection.LoginSearch.Cause;
import dev.ordeal.live.inspection.LoginSearch.Outcome;
import dev.ordeal.live.inspection.LoginSearch.Refused;
import dev.ordeal.live.inspection.LoginSearch.Unavailable;
import dev.ordeal.live.network.Credentials;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginSearchTest {
  private final List<String> tried = new ArrayList<>();

  @Test
  void a_superuser_is_preferred_and_ends_the_search() {
    Outcome outcome =
        find(login -> {
          if (login.user().equals("wrong")) {
            throw new SQLException("password authentication failed", "28P01");
          }
          return new Accepted(login, "postgres", login.user().equals("dba"));
        });

    assertThat(((Accepted) outcome).login().user()).isEqualTo("dba");
    assertThat(tried).containsExactly("wrong@postgres", "app@postgres", "dba@postgres");
  }

  @Test
  void tls_and_the_database_that_exists_are_found() {
    Outcome outcome =
        find(login -> {
          if (login.properties().containsValue("disable")) {
            throw new SQLException("pg_hba.conf rejects connection, no encryption", "28000");
          }
          if (!login.database().equals("shop")) {
            throw new SQLException("no such database: postgres", "08P01");
          }
          return new Accepted(login, "real", true);
        });

    var accepted = (Accepted) outcome;
    assertThat(List.of(accepted.login().database(), accepted.database()))
        .containsExactly("shop", "real");
    assertThat(accepted.login().properties()).containsEntry("sslmode", "prefer");
  }

  @Test
  void a_server_without_tls_keeps_the_refusal_of_its_rules() {
    Outcome outcome =
        find(login -> {
          throw login.properties().containsValue("disable")
              ? new SQLException("no pg_hba.conf entry for host \"198.18.0.1\"", "28000")
              : new SQLException("The server does not support SSL.", "08004");
        });

    assertThat(((Refused) outcome).cause()).isEqualTo(Cause.RULES);
    assertThat(AdmittedAddress.refusedAddress(outcome)).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          28P01 | Passwort-Authentifizierung fehlgeschlagen                  | PASSWORD
          08004 | The server requested SCRAM-based authentication            | PASSWORD
          08P01 | SASL authentication failed                                 | PASSWORD
          28000 | connection requires a valid client certificate             | CERTIFICATE
          42501 | permission denied for database                             | DATABASE
          08P01 | SSL required                                               | RULES
          """)
  void refusals_have_causes(String state, String message, Cause cause) {
    assertThat(find(failing(state, message))).isEqualTo(new Refused("wrong", cause, message));
  }

  @Test
  void a_starting_server_has_refused_nobody() {
    assertThat(find(failing("57P03", "the database system is starting up")))
        .isInstanceOf(Unavailable.class);
    assertThat(tried).hasSize(1);
  }

  @Test
  void an_unknown_error_does_not_keep_other_logins_from_being_tried() {
    Outcome outcome =
        find(login -> {
          if (!login.user().equals("app")) {
            throw new SQLException("unable to read message kind", "XX000");
          }
          return new Accepted(login, "postgres", false);
        });

    assertThat(outcome).isInstanceOf(Accepted.class);
  }

  @Test
  void an_unknown_time_zone_ends_the_search() {
    assertThatThrownBy(() -> find(failing("22023", "invalid value for parameter \"TimeZone\"")))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContaining("TZ=GMT");
  }

  private static LoginSearch.Server failing(String state, String message) {
    return _ -> {
      throw new SQLException(message, state);
    };
  }

  private Outcome find(LoginSearch.Server server) {
    return new LoginSearch(
            login -> {
              tried.add(login.toString());
              return server.login(login);
            })
        .find(
            List.of("wrong", "app", "dba", "last").stream()
                .map(user -> new Credentials(user, "x"))
                .toList(),
            List.of("postgres", "shop"));
  }
}
