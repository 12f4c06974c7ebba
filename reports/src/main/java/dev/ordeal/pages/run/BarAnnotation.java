package dev.ordeal.pages.run;

import dev.ordeal.pages.run.Stretch.Kind;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import org.jfree.chart.annotations.AbstractXYAnnotation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/**
 * Draws a bar with its label: inside if it fits, otherwise beside it for faults and outages only.
 */
@SuppressWarnings("serial")
final class BarAnnotation extends AbstractXYAnnotation {
  private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 11);
  private static final double LANE_HEIGHT = 0.84;
  private static final double LEAST_WIDTH_PIXELS = 1.5;
  private final Stretch bar;
  private final BarStyle style;
  private final Place place;

  /**
   * Where a bar is.
   *
   * @param lane counts from the bottom
   * @param row the row within the lane, 0 at the top
   * @param rows the number of rows in the lane
   */
  record Place(int lane, int row, int rows) {}

  BarAnnotation(Stretch bar, Place place) {
    this.bar = bar;
    this.style = BarStyle.of(bar.kind());
    this.place = place;
  }

  @Override
  public void draw(
      Graphics2D graphics,
      XYPlot plot,
      Rectangle2D area,
      ValueAxis domain,
      ValueAxis range,
      int rendererIndex,
      PlotRenderingInfo info) {
    double height = LANE_HEIGHT / place.rows();
    double top = place.lane() + LANE_HEIGHT / 2 - height * place.row();
    double x = pixel(domain, bar.from(), area, RectangleEdge.BOTTOM);
    double right = pixel(domain, bar.to(), area, RectangleEdge.BOTTOM);
    if (right < area.getMinX()) {
      return;
    }
    x = Math.max(x, area.getMinX());
    double y = pixel(range, top, area, RectangleEdge.LEFT);
    double bottom = pixel(range, top - height, area, RectangleEdge.LEFT);
    var box = new Rectangle2D.Double(x, y, Math.max(LEAST_WIDTH_PIXELS, right - x), bottom - y - 1);
    graphics.setPaint(style.colour());
    graphics.fill(box);
    if (bar.kind() == Kind.PHASE) {
      graphics.setPaint(BarStyle.of(Kind.OUT).colour());
      graphics.fill(new Rectangle2D.Double(x, y, 1, box.height));
    }
    drawLabel(graphics, box, area);
  }

  private static double pixel(ValueAxis axis, double value, Rectangle2D area, RectangleEdge edge) {
    return axis.valueToJava2D(value, area, edge);
  }

  private void drawLabel(Graphics2D graphics, Rectangle2D box, Rectangle2D area) {
    graphics.setFont(FONT.deriveFont((float) Math.min(11, box.getHeight())));
    var metrics = graphics.getFontMetrics();
    double width = metrics.stringWidth(bar.text()) + 6;
    double base = box.getCenterY() + (metrics.getAscent() - metrics.getDescent()) / 2.0;
    if (width <= box.getWidth()) {
      graphics.setPaint(style.textColour());
      graphics.drawString(bar.text(), (float) (box.getX() + 3), (float) base);
    } else if (bar.kind() == Kind.FAULT || bar.kind() == Kind.OUT) {
      boolean roomAfter = box.getMaxX() + width < area.getMaxX();
      double x = roomAfter ? box.getMaxX() + 3 : box.getX() - width + 3;
      graphics.setPaint(Color.BLACK);
      graphics.drawString(bar.text(), (float) x, (float) base);
    }
  }
}
