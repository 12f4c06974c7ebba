package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The key {@code security} of an environment file. */
final class SecurityForm {
  private static final Field<Boolean> CLIENT_CERTIFICATES =
      Field.optional(
          "client-certificates",
          Scalars.SWITCH,
          "Whether the store and the REST API require client certificates.");
  private static final Field<Boolean> ACCESS_CONTROL =
      Field.optional(
          "access-control",
          Scalars.SWITCH,
          "Whether a store account is limited to the keys of its cluster.");
  private static final Field<Duration> TOKEN_LIFETIME =
      Field.optional(
          "token-lifetime",
          Scalars.DURATION.that(
              time -> time.toSeconds() >= 2 && time.toNanosPart() == 0,
              "a token must last for at least 2s, in whole seconds",
              "use a value such as 5s or 5min"),
          "How long the token from a login is valid, on a store that issues tokens.");

  static final Field<UnaryOperator<Optional<ConnectionSecurity.Tls>>> SECURITY =
      Field.optional(
          "security",
          SwitchOrForm.of(
              Form.of("`security`", CLIENT_CERTIFICATES, ACCESS_CONTROL, TOKEN_LIFETIME),
              ConnectionSecurity.Tls.USUAL,
              (base, values) ->
                  new ConnectionSecurity.Tls(
                      values.get(CLIENT_CERTIFICATES, base.clientCertificates()),
                      values.get(ACCESS_CONTROL, base.accessControl()),
                      values.get(TOKEN_LIFETIME, base.tokenLifetime()))),
          "TLS between all members, client certificates, and a limited store account.");

  private SecurityForm() {}

  static ConnectionSecurity read(ConnectionSecurity base, Values file) {
    Optional<ConnectionSecurity.Tls> tls =
        file.get(SECURITY, UnaryOperator.identity()).apply(base.tls());
    return tls.isPresent() ? tls.get() : ConnectionSecurity.NONE;
  }
}
