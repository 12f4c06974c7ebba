package dev.ordeal.pages.run;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.pages.Html;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** HAProxy's own counters at the end of a run. */
final class ProxyTable {
  private record Column(String counter, String title) {}

  private static final List<Column> COLUMNS =
      List.of(
          new Column("stot", "sessions"),
          new Column("smax", "most at once"),
          new Column("qmax", "longest queue"),
          new Column("econ", "failed connections"),
          new Column("wretr", "retries"),
          new Column("wredis", "redispatches"),
          new Column("srv_abrt", "aborted by a server"),
          new Column("dses", "denied clients"),
          new Column("dreq", "denied requests"));

  private ProxyTable() {}

  /** Empty if the run has no counters. */
  static String html(Evidence evidence) {
    List<Event.ProxyTotals> rows = evidence.of(Event.ProxyTotals.class).toList();
    if (rows.isEmpty()) {
      return "";
    }
    var html = new StringBuilder("<section>\n").append(Html.heading("HAProxy statistics"));
    html.append("<div class=\"counters\"><table>\n<tr><th>proxy</th><th>section</th>");
    COLUMNS.forEach(column -> html.append(Html.element("th", column.title)));
    html.append("</tr>\n");
    for (Event.ProxyTotals row : rows) {
      html.append("<tr>")
          .append(Html.element("td", row.proxy()))
          .append(Html.element("td", row.section()));
      COLUMNS.forEach(column ->
          html.append(
              Html.element("td", Objects.toString(row.counters().get(column.counter), "–"))));
      html.append("</tr>\n");
    }
    html.append("</table></div>\n");
    String threads =
        evidence
            .of(Event.ProxyProcess.class)
            .map(process -> " Threads of %s: %d.".formatted(process.proxy(), process.threads()))
            .distinct()
            .collect(Collectors.joining());
    html.append(
        Html.element(
            "small",
            "The counters are read when the load has ended, and include Ordeal's own probes before"
                + " it; a restart of a proxy resets them. A client is denied by a limit per"
                + " address, a request by a filter. Connections are counted as failed between the"
                + " proxy and a node."
                + threads));
    return html.append("\n</section>\n").toString();
  }
}
