package dev.ordeal.allure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.Test;

class ReportPageTest {
  @Test
  void all_groups_are_expanded_before_the_report_starts() {
    String tree = "{\"groupsById\":{\"a1\":{},\"b2\":{},\"</script>\":{}}}";
    String page =
        "<head></head><script>d(\"widgets/tree.json\",\"%s\")</script>"
            .formatted(Base64.getEncoder().encodeToString(tree.getBytes(UTF_8)));

    assertThat(ReportPage.adjusted(page))
        .containsSubsequence("\"expandedTrees\", '[\"a1\",\"b2\"]'", "</head>");
  }

  @Test
  void a_page_of_another_layout_only_loses_its_analytics() {
    String analytics = "<script async src=\"https://www.googletagmanager.com/gtag/js\"></script>";

    assertThat(ReportPage.adjusted("<head>" + analytics + "</head>")).isEqualTo("<head></head>");
  }
}
