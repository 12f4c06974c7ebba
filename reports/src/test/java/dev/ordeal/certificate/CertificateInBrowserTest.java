package dev.ordeal.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.pages.run.Browser;
import java.net.URL;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateInBrowserTest {
  @Test
  void on_paper_the_colors_stay_and_no_table_is_cut_off(@TempDir Path folder) throws Exception {
    assumeTrue(Browser.program().isPresent(), "no Chromium is installed");
    URL sample = getClass().getResource("/formats/certificate-of-version-4/certificate.json");
    Certification certification =
        StoredCertificate.read(Path.of(Objects.requireNonNull(sample).toURI())).certification();
    Path page =
        SignedCertificate.of(certification, Certifications.key(folder))
            .write(folder, "certificate");

    try (var browser = new Browser()) {
      browser.open(page, 1280, 800, true);
      browser.previewPrint();

      assertThat(browser.evaluate("getComputedStyle(document.body).printColorAdjust").asString())
          .isEqualTo("exact");
      assertThat(
              browser
                  .evaluate(
                      "[...document.querySelectorAll('table')]"
                          + ".map(each => each.getBoundingClientRect().right <= innerWidth + 1)")
                  .toString())
          .contains("true")
          .doesNotContain("false");
    }
  }
}
