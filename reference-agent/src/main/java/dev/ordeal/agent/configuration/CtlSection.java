package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.BasicCredentials;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.configuration.values.TlsFiles;
import java.util.Optional;

/**
 * How this agent calls the REST API of its peers: section {@code ctl}, with section {@code restapi}
 * as the default.
 *
 * @param insecure whether a peer's certificate is accepted unchecked
 */
public record CtlSection(
    Optional<BasicCredentials> authentication, boolean insecure, TlsFiles tls) {

  static CtlSection of(Section ctl, Section restApi) {
    TlsFiles own =
        new TlsFiles(
            ctl.path("certfile"),
            ctl.path("keyfile"),
            ctl.text("keyfile_password"),
            ctl.path("cacert").or(() -> restApi.path("cafile")));
    return new CtlSection(
        BasicCredentials.of(ctl.section("authentication"))
            .or(() -> BasicCredentials.of(restApi.section("authentication"))),
        ctl.truth("insecure", false),
        own.certificate().isPresent() ? own : withCertificateOf(restApi, own));
  }

  private static TlsFiles withCertificateOf(Section restApi, TlsFiles own) {
    return new TlsFiles(
        restApi.path("certfile"),
        restApi.path("keyfile"),
        restApi.text("keyfile_password"),
        own.authorities());
  }
}
