package dev.ordeal.pages.run;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.WritersAtOnce;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.pages.Markup;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.geom.Rectangle2D;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.LegendItem;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.Marker;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleAnchor;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.xy.XYSeriesCollection;
import org.jfree.svg.SVGGraphics2D;

/** The timeline of the page as a picture, for reports that run no scripts. */
public final class TimelinePicture {
  private static final int WIDTH = 1200;
  private static final int LANE_HEIGHT = 40;

  /** Title, axis and legend. */
  private static final int FRAME_HEIGHT = 130;

  /** So much of the width may the name of a fault take. */
  private static final double NAME_SHARE = 1 / 6.0;

  /** Above the lanes, in lanes. */
  private static final double ROOM_FOR_LABELS = 0.45;

  private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 12);
  private static final double CALM_SHARE = 0.08;
  private static final Color FAULT = BarStyle.of(Stretch.Kind.FAULT).colour();
  private static final Color FAULT_SHADE = new Color(0xB3, 0x26, 0x1E, 22);
  private static final Color CONFLICT_SHADE = new Color(0xB3, 0x26, 0x1E, 70);

  private final Evidence evidence;
  private final Run run;
  private final Optional<TimelineData.OutageTimes> outage;
  private final List<Lane> lanes = new ArrayList<>();

  private TimelinePicture(Evidence evidence, List<Check> promises, Figure writesOut) {
    this.evidence = evidence;
    run = Run.of(evidence);
    Optional<Duration> limit = WritesOut.limit(promises);
    outage = TimelineData.OutageTimes.of(ShownOutage.of(run, promises, writesOut), limit);
    lanes.addAll(ClientLanes.of(run, outage, limit));
    lanes.addAll(Lanes.of(run, Stretch.seconds(run.endNs()) * NAME_SHARE));
  }

  /**
   * The picture as an SVG document.
   *
   * @param promises for the longest outage that they allow
   * @param writesOut the judged length of that outage
   */
  public static String svg(Evidence evidence, List<Check> promises, Figure writesOut) {
    var picture = new TimelinePicture(evidence, promises, writesOut);
    int height = FRAME_HEIGHT + LANE_HEIGHT * picture.lanes.size();
    var graphics = new SVGGraphics2D(WIDTH, height);
    picture.chart().draw(graphics, new Rectangle2D.Double(0, 0, WIDTH, height));
    return Markup.readable(graphics.getSVGDocument());
  }

  private JFreeChart chart() {
    var plot =
        new XYPlot(
            new XYSeriesCollection(),
            timeAxis(),
            laneAxis(),
            new XYLineAndShapeRenderer(false, false));
    plot.setBackgroundPaint(Color.WHITE);
    plot.setDomainGridlinePaint(new Color(0xDDDDDD));
    plot.setRangeGridlinesVisible(false);
    plot.setOutlineVisible(false);
    plot.setFixedLegendItems(legend());
    shadeFaults(plot);
    markConflicts(plot);
    outage
        .flatMap(TimelineData.OutageTimes::limit)
        .ifPresent(at -> plot.addDomainMarker(limit(at), Layer.FOREGROUND));
    for (int lane = 0; lane < lanes.size(); lane++) {
      List<List<Stretch>> rows = lanes.get(lane).rows();
      for (int row = 0; row < rows.size(); row++) {
        var place = new BarAnnotation.Place(lanes.size() - 1 - lane, row, rows.size());
        rows.get(row).forEach(bar -> plot.addAnnotation(new BarAnnotation(bar, place)));
      }
    }
    var chart = new JFreeChart(null, FONT, plot, false);
    chart.setBackgroundPaint(Color.WHITE);
    chart.setPadding(new RectangleInsets(6, 6, 4, 14));
    chart.addSubtitle(title());
    chart.addSubtitle(legendTitle(plot));
    return chart;
  }

  private TextTitle title() {
    var described = evidence.run();
    var title =
        new TextTitle(
            "%s — %s, %s, seed %d"
                .formatted(
                    described.scenario(),
                    described.agent(),
                    described.environment(),
                    described.seed()),
            FONT.deriveFont(Font.BOLD, 14f));
    title.setHorizontalAlignment(HorizontalAlignment.LEFT);
    return title;
  }

  private static LegendTitle legendTitle(XYPlot plot) {
    var legend = new LegendTitle(plot);
    legend.setItemFont(FONT.deriveFont(11f));
    legend.setPosition(RectangleEdge.BOTTOM);
    legend.setBackgroundPaint(Color.WHITE);
    return legend;
  }

  private NumberAxis timeAxis() {
    var axis = new NumberAxis("Time since the start of the run (s)");
    double end = Math.max(1e-3, run.endNs() / 1e9);
    double fault = run.firstFaultNs().map(at -> at / 1e9).orElse(0.0);
    // What comes before the first fault is only there for comparison.
    axis.setRange(Math.max(0, fault - CALM_SHARE * (end - fault)), end);
    axis.setLabelFont(FONT);
    axis.setTickLabelFont(FONT);
    return axis;
  }

  private SymbolAxis laneAxis() {
    String[] names = lanes.reversed().stream().map(Lane::name).toArray(String[]::new);
    var axis = new SymbolAxis(null, names);
    axis.setRange(-0.5, lanes.size() - 0.5 + ROOM_FOR_LABELS);
    axis.setTickLabelFont(FONT);
    axis.setGridBandsVisible(true);
    axis.setGridBandPaint(new Color(0xF6F6F6));
    axis.setGridBandAlternatePaint(Color.WHITE);
    return axis;
  }

  /** Shades the time of each fault in all lanes, so that its effects are easy to find. */
  private void shadeFaults(XYPlot plot) {
    for (var fault : run.faults()) {
      var requested = new ValueMarker(fault.askedNs() / 1e9, FAULT, new BasicStroke(1f));
      plot.addDomainMarker(requested, Layer.BACKGROUND);
      fault
          .healedNs()
          .ifPresent(healed ->
              plot.addDomainMarker(
                  new IntervalMarker(fault.askedNs() / 1e9, healed / 1e9, FAULT_SHADE),
                  Layer.BACKGROUND));
    }
  }

  /** Marks the times in which two nodes accepted writes at once. */
  private void markConflicts(XYPlot plot) {
    WritersAtOnce.of(run).forEach(span -> plot.addDomainMarker(conflict(span), Layer.FOREGROUND));
  }

  private static Marker conflict(Span span) {
    var marker = new IntervalMarker(span.fromNs() / 1e9, span.toNs() / 1e9, CONFLICT_SHADE);
    marker.setOutlinePaint(FAULT);
    return labelled(marker, "two writers at once", FAULT);
  }

  /** The instant by which writes had to resume. */
  private static Marker limit(double at) {
    float[] dashes = {6, 4};
    var stroke = new BasicStroke(2f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL, 1, dashes, 0);
    return labelled(new ValueMarker(at, Color.BLACK, stroke), "promised outage limit", Color.BLACK);
  }

  private static Marker labelled(Marker marker, String text, Color colour) {
    marker.setLabel(text);
    marker.setLabelFont(FONT.deriveFont(Font.BOLD));
    marker.setLabelPaint(colour);
    marker.setLabelBackgroundColor(Color.WHITE);
    marker.setLabelAnchor(RectangleAnchor.TOP_LEFT);
    marker.setLabelTextAnchor(TextAnchor.TOP_RIGHT);
    return marker;
  }

  private LegendItemCollection legend() {
    Map<String, BarStyle> styles = new LinkedHashMap<>();
    lanes.stream()
        .flatMap(lane -> lane.rows().stream())
        .flatMap(List::stream)
        .map(bar -> BarStyle.of(bar.kind()))
        .filter(style -> !style.legend().isEmpty())
        .forEach(style -> styles.putIfAbsent(style.legend(), style));
    var items = new LegendItemCollection();
    styles.forEach((text, style) ->
        items.add(
            new LegendItem(
                text, null, null, null, new Rectangle2D.Double(0, 0, 12, 9), style.colour())));
    return items;
  }
}
