package dev.ordeal.containers.configuration;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.containers.engine.ContainerFile;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Problems;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecretsTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final EnvironmentPlan PLAN =
      EnvironmentReader.read("e", "e.yaml", "security: on", new Problems()).orElseThrow();
  private static final AddressPlan ADDRESSES =
      new AddressPlan(Subnet.all().getFirst(), PLAN, Optional.empty());
  private static final NodeName NODE = new NodeName("node1");

  private static Secrets secrets() {
    return new Secrets(PLAN, PLAN.security().tls().orElseThrow(), "/service/e/", NOW);
  }

  private static X509Certificate certificate(String pem) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }

  @Test
  void a_node_gets_a_private_file_with_a_certificate_of_the_authority_for_its_name()
      throws GeneralSecurityException {
    var bare = MemberContainerPlan.bare(NODE, "image", ADDRESSES.of(NODE), Map.of());
    Map<String, ContainerFile> files =
        new CertificateFiles(secrets(), List.of(NODE)).addedTo(bare, ADDRESSES).files();
    X509Certificate own = certificate(requireNonNull(files.get(Secrets.MEMBER_FILE)).text());

    own.verify(
        certificate(requireNonNull(files.get(Secrets.AUTHORITY_FILE)).text()).getPublicKey());
    assertThat(own.getSubjectAlternativeNames())
        .extracting(name -> name.get(1).toString())
        .contains("node1")
        .doesNotContain("node2");
    assertThat(own.getSubjectX500Principal().getName()).doesNotContain("CN=");
    assertThat(requireNonNull(files.get(Secrets.MEMBER_FILE)).owner()).isPresent();
    assertThat(requireNonNull(files.get(Secrets.AUTHORITY_FILE)).text()).doesNotContain("PRIVATE");
  }

  @Test
  void a_certificate_can_end_early() throws GeneralSecurityException {
    String pem = secrets().issue(NODE, ADDRESSES, Optional.of(NOW.plusSeconds(3))).certificate();
    assertThat(certificate(pem).getNotAfter().toInstant()).isEqualTo(NOW.plusSeconds(3));
  }

  @Test
  void environments_share_no_password_and_print_none() {
    Secrets secrets = secrets();
    String password = secrets.cluster().login().password();
    assertThat(password)
        .isNotIn(secrets().cluster().login().password(), secrets.otherCluster().login().password());
    assertThat(secrets.cluster() + " " + secrets.issue(NODE, ADDRESSES, Optional.empty()))
        .doesNotContain(password, "PRIVATE");
  }
}
