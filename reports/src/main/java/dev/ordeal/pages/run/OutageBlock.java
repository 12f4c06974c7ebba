package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.RecoveryTimes;
import dev.ordeal.analysis.Run;
import dev.ordeal.pages.Html;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Renders the outage on a run's page: its length against the promised limit, and a bar of its
 * phases.
 */
final class OutageBlock {
  private OutageBlock() {}

  /**
   * @param limit the longest promised outage; empty if none was promised
   */
  static String html(
      Run run, Optional<ShownOutage> outage, Optional<Duration> limit, PhaseText text) {
    if (outage.isEmpty()) {
      return "";
    }
    Outage found = outage.get().span();
    var html = new StringBuilder("<section class=\"outage\">\n<p class=\"figure\">");
    html.append(Html.element("b", outage.get().text()));
    html.append(" without writes");
    html.append(
        limit
            .map(most -> ", at most " + Html.element("b", DurationText.of(most)) + " promised")
            .orElse(", no limit promised"));
    html.append("</p>\n");
    bar(html, outage.get(), limit);
    phases(html, found, text);
    RecoveryTimes.of(run, found)
        .forEach((work, lengthNs) ->
            html.append(
                "<p>This includes <b>%s</b> of %s on %s.</p>\n"
                    .formatted(
                        DurationText.of(lengthNs), work, Html.text(found.backAt().orElseThrow()))));
    return html.append("</section>\n").toString();
  }

  /** As wide as the promised limit, or as the outage if that was longer. */
  private static void bar(StringBuilder html, ShownOutage shown, Optional<Duration> limit) {
    Outage outage = shown.span();
    double limitNs = limit.map(Duration::toNanos).orElse(0L);
    double widthNs = Math.max(outage.lengthNs(), limitNs);
    if (widthNs == 0 || (limit.isEmpty() && outage.phases().isEmpty())) {
      return;
    }
    html.append("<div class=\"bar\" aria-hidden=\"true\">");
    if (outage.phases().isEmpty()) {
      part(html, "unknown", shown.lengthNs() / widthNs);
    }
    long drawnUntil = outage.fromNs();
    for (Outage.Part phase : outage.phases()) {
      // Unknown phases overlap.
      part(html, style(phase), (phase.toNs() - drawnUntil) / widthNs);
      drawnUntil = phase.toNs();
    }
    if (shown.length().isLowerBound()) {
      html.append("<i class=\"open\" title=\"it may have lasted longer\"></i>");
    }
    if (limit.isPresent()) {
      html.append(
          "<i class=\"limit\" style=\"left:%s\"></i>".formatted(percent(limitNs / widthNs)));
    }
    html.append("</div>\n");
  }

  private static void part(StringBuilder html, String style, double share) {
    html.append("<i class=\"%s\" style=\"width:%s\"></i>".formatted(style, percent(share)));
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.3f%%", share * 100);
  }

  private static void phases(StringBuilder html, Outage outage, PhaseText text) {
    if (outage.phases().isEmpty()) {
      return;
    }
    html.append("<ul class=\"phases\">");
    for (Outage.Part phase : outage.phases()) {
      html.append(
          "<li title=\"until %s\"><i class=\"%s\"></i>%s <b>%s</b></li>"
              .formatted(
                  Html.text(text.end(phase.name())),
                  style(phase),
                  Html.text(phase.name()),
                  phase.known() ? DurationText.of(phase.toNs() - phase.fromNs()) : "unknown"));
    }
    html.append("</ul>\n");
  }

  private static String style(Outage.Part phase) {
    return phase.known() ? Html.text(phase.name()) : "unknown";
  }
}
