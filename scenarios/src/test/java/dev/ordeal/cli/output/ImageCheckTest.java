package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Images;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The output of `doctor` for existing and missing images. */
class ImageCheckTest {
  private static final Images IMAGES =
      Images.configured()
          .with("toxiproxy", "the/toxiproxy")
          .with("etcd", "the/etcd")
          .with("haproxy", "the/haproxy")
          .with("postgres", "the/postgres")
          .with("reference", "the/reference");

  private final StringWriter output = new StringWriter();

  private boolean isReady(boolean runsBuildTheReference, String... missing) {
    var check = new ImageCheck(image -> versions(image, Set.of(missing)), runsBuildTheReference);
    return check.check(IMAGES, "the/reaper", new PrintWriter(output, true));
  }

  private static Map<String, String> versions(String image, Set<String> missing) {
    if (missing.contains(image)) {
      throw new IllegalStateException("no image '" + image + "'");
    }
    return Map.of(image.replace("the/", ""), "1");
  }

  @Test
  void all_images_are_checked_and_the_versions_printed() {
    assertThat(isReady(true)).isTrue();
    assertThat(output.toString())
        .contains("image       the/reaper: reaper 1")
        .contains("image       the/reference: reference 1")
        .contains("versions    etcd 1, haproxy 1, postgres 1, reaper 1, reference 1, toxiproxy 1\n")
        .doesNotContain("missing");
  }

  @Test
  void a_missing_reaper_is_reported() {
    assertThat(isReady(true, "the/reaper")).isFalse();
    assertThat(output.toString()).contains("the/reaper is missing: no image 'the/reaper'");
  }

  @Test
  void the_first_run_builds_the_image_of_the_reference_agent() {
    assertThat(isReady(true, "the/reference")).isTrue();
    assertThat(output.toString())
        .contains("the/reference is not built yet; the first run builds it");
  }

  @Test
  void a_configured_reference_image_has_to_exist() {
    assertThat(isReady(false, "the/reference")).isFalse();
    assertThat(output.toString()).contains("the/reference is missing: no image 'the/reference'");
  }
}
