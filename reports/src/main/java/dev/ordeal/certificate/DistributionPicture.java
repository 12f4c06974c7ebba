package dev.ordeal.certificate;

import dev.ordeal.certificate.Certification.Objective;
import dev.ordeal.pages.Html;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Draws for one objective the share of trials that stayed below each value, with the bound and the
 * promised share. Colours come from the page, so that the picture follows its light and dark style;
 * those in the elements are for programs that draw pictures without the page's style.
 */
final class DistributionPicture {
  private static final int WIDTH = 640;
  private static final int HEIGHT = 270;
  private static final int LEFT = 58;
  private static final int RIGHT = 16;
  private static final int TOP = 28;
  private static final int BOTTOM = 46;
  private static final int TICKS = 6;

  private final Objective objective;
  private final Distribution distribution;
  private final double[] values;
  private final double end;

  /**
   * @param trials all trials of the objective's scenario; those without a measurement are not in
   *     the picture
   */
  DistributionPicture(Objective objective, Distribution distribution, List<TrialRecord> trials) {
    this.objective = objective;
    this.distribution = distribution;
    this.values = objective.promise().valuesIn(trials);
    Arrays.sort(values);
    double greatest = Math.max(distribution.greatest(), distribution.bound());
    this.end = greatest > 0 ? greatest * 1.08 : 1;
  }

  String svg() {
    var svg = new StringBuilder();
    svg.append(
        """
        <svg viewBox="0 0 %s %s" role="img" aria-label="%s">
        """
            .formatted(WIDTH, HEIGHT, Html.text(description())));
    for (int percent = 0; percent <= 100; percent += 25) {
      double y = y(percent / 100.0);
      svg.append(line("grid", LEFT, y, WIDTH - RIGHT, y));
      svg.append(label("end", LEFT - 6, y + 4, percent + " %"));
    }
    double step = step();
    for (int i = 0; i * step <= end; i++) {
      double x = x(i * step);
      svg.append(line("grid", x, TOP, x, HEIGHT - BOTTOM));
      svg.append(label("middle", x, HEIGHT - BOTTOM + 18, number(i * step)));
    }
    svg.append(label("end", WIDTH - RIGHT, HEIGHT - 6, axis()));
    double share = y(objective.share());
    svg.append(line("share", LEFT, share, WIDTH - RIGHT, share));
    svg.append("<path class=\"trials\" fill=\"none\" stroke=\"#2f6db5\" d=\"")
        .append(steps())
        .append("\"/>\n");
    double bound = x(distribution.bound());
    svg.append(line("bound", bound, TOP - 6, bound, HEIGHT - BOTTOM));
    boolean leftHalf = bound < WIDTH / 2.0;
    svg.append(
        label(
            leftHalf ? "start" : "end",
            leftHalf ? bound + 5 : bound - 5,
            TOP - 10,
            "promised: " + objective.promise().bound()));
    return svg.append("</svg>\n").toString();
  }

  private String description() {
    return "Share of trials by %s: the greatest is %s, promised was %s"
        .formatted(
            objective.promise().name(),
            distribution.maximum(objective.promise().unit()).text(),
            objective.promise().bound());
  }

  private String axis() {
    String unit = objective.promise().unit();
    return objective.promise().name()
        + (unit.equals("s") ? " in seconds" : unit.equals("1") ? "" : " in " + unit);
  }

  /** A step up for each trial; those that would be drawn at the same place are one. */
  private String steps() {
    var path = new StringBuilder("M%s %s".formatted(decimal(x(0)), decimal(y(0))));
    IntStream.range(0, values.length)
        .filter(i -> i + 1 == values.length || !at(values[i]).equals(at(values[i + 1])))
        .forEach(i ->
            path.append("H")
                .append(at(values[i]))
                .append("V")
                .append(decimal(y((i + 1.0) / values.length))));
    return path.append("H").append(WIDTH - RIGHT).toString();
  }

  private String at(double value) {
    return decimal(x(value));
  }

  private double x(double value) {
    return LEFT + Math.clamp(value / end, 0, 1) * (WIDTH - LEFT - RIGHT);
  }

  private static double y(double share) {
    return HEIGHT - BOTTOM - share * (HEIGHT - TOP - BOTTOM);
  }

  /** The distance between the numbers of the axis: 1, 2 or 5 of some power of ten. */
  private double step() {
    double power = Math.pow(10, Math.floor(Math.log10(end / TICKS)));
    for (int factor : new int[] {1, 2, 5}) {
      if (end / (factor * power) <= TICKS) {
        return factor * power;
      }
    }
    return 10 * power;
  }

  private static String line(String style, double x1, double y1, double x2, double y2) {
    return "<line class=\"%s\" stroke=\"#999\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>\n"
        .formatted(style, decimal(x1), decimal(y1), decimal(x2), decimal(y2));
  }

  private static String label(String anchor, double x, double y, String text) {
    return "<text text-anchor=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n"
        .formatted(anchor, decimal(x), decimal(y), Html.text(text));
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%.1f", value).replaceFirst("\\.0$", "");
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.4f", value).replaceFirst("\\.?0+$", "");
  }
}
