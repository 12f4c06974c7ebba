package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certificate.TestedFile;
import dev.ordeal.cli.Called;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The certificates that the manual links to. */
class ShippedCertificatesTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final Path SHIPPED = HOME.resolve("reports/certificates");

  @ParameterizedTest
  @ValueSource(strings = {"quorum-power-loss", "busy-power-loss", "fast-failover"})
  void each_is_signed_with_the_one_key_for_the_shipped_objective(String name) throws IOException {
    Path data = SHIPPED.resolve(name + ".json");
    Path page = SHIPPED.resolve(name + ".html");
    Certification certification = StoredCertificate.read(data).certification();
    Called called =
        CertifiedSample.verifyAt(certification.ended(), page, SHIPPED.resolve("key.pub"));
    assertThat(called.exitCode()).as(called.error() + called.output()).isZero();
    assertThat(page).content().contains(Files.readString(data).strip());
    assertThat(certification.tested().files())
        .extracting(TestedFile::text)
        .contains(Files.readString(HOME.resolve("scenarios/objectives/" + name + ".yaml")));
  }
}
