package dev.ordeal.cli.commands;

import static dev.ordeal.cli.commands.CertifiedSample.change;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code verify --page} on a certificate of an older release. */
class CurrentPageTest {
  @TempDir Path folder;
  private Path signed;
  private Path page;
  private Path key;

  @BeforeEach
  void unpack() throws IOException {
    signed = CertifiedSample.in(folder).state().resolve("certificate.html");
    page = folder.resolve("pages/new.html");
    key = folder.resolve("key.pub");
  }

  private Called write(Path to) {
    return Called.with(
        "verify", signed.toString(), "--key", key.toString(), "--page", to.toString());
  }

  @Test
  void the_new_page_has_the_same_envelope_and_verifies_until_it_is_edited() throws IOException {
    assertThat(write(page).output()).contains("new page     " + page);
    assertThat(page)
        .content()
        .contains(
            Files.readString(signed.resolveSibling("certificate.json")).strip(),
            "shown in simulation",
            "not recorded",
            "This page was generated from it later");
    Called verified = CertifiedSample.verify(page, key, "--without-files");
    assertThat(verified.exitCode()).as(verified.error()).isZero();
    assertThat(verified.output()).doesNotContain("written by another version");

    change(page, "not recorded", "none");
    Called edited = CertifiedSample.verify(page, key);
    assertThat(edited.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(edited.error()).contains("the page was changed");
  }

  @Test
  void the_signed_page_is_not_overwritten() throws IOException {
    String before = Files.readString(signed);
    Called called = write(signed);
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).hasLineCount(1).contains("already exists");
    assertThat(signed).content().isEqualTo(before);
  }

  @Test
  void a_changed_certificate_gets_no_page() throws IOException {
    change(signed, "<title>", "<title>Not ");
    assertThat(write(page).exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(page).doesNotExist();
  }

  @Test
  void the_new_page_shows_one_sided_limits() {
    CertifiedSample.verifyReleased("power-loss", "--page", page.toString());
    assertThat(page)
        .content()
        .containsPattern("<td>99 %</td><td>[^<]*</td><td>[^<]* to 3.642 s</td>")
        .doesNotContain("no upper limit");
  }

  @Test
  void the_new_page_shows_that_trials_depend_on_each_other() {
    CertifiedSample.verifyReleased("switchover", "--page", page.toString());
    assertThat(page).content().contains("rank correlation of 0.63");
  }
}
