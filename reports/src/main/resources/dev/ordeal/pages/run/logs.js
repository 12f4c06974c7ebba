"use strict";
/**
 * The pane of events and log lines, with a filter by source and by text. Returns the function that shows
 * the lines around a time. A line is [time, source, whether it is from a log, text].
 */
function logPane(element, data) {
  const EVENTS = "";
  const seconds = d3.format(".3f");
  const sourceOf = (line) => (line[2] ? line[1] : EVENTS);
  const hidden = new Set(data.hiddenLogs);
  const pane = d3.select(element);
  const heading = pane.append("h3");
  const states = pane.append("p").attr("class", "states");
  const filters = pane.append("p").attr("class", "filters");
  const list = pane.append("ol");
  let matching = [];
  let time = 0;

  const labels = filters
    .selectAll("label")
    .data(d3.sort(new Set(data.moments.map(sourceOf))))
    .join("label");
  labels
    .append("input")
    .attr("type", "checkbox")
    .property("checked", (source) => !hidden.has(source))
    .on("change", (event, source) => {
      event.target.checked ? hidden.delete(source) : hidden.add(source);
      filter();
    });
  labels.append("span").text((source) => (source === EVENTS ? "events" : source));
  const search = filters
    .append("input")
    .attr("type", "search")
    .attr("placeholder", "filter by text")
    .attr("aria-label", "filter by text")
    .on("input", filter);
  if (data.omittedLines) {
    pane.append("small").text(`${data.omittedLines} more log lines are not shown here; see the logs folder of the run.`);
  }

  function filter() {
    const wanted = search.property("value").toLowerCase();
    matching = data.moments.filter((line) => !hidden.has(sourceOf(line)) && line[3].toLowerCase().includes(wanted));
    fill();
  }

  function fill() {
    const near = d3.bisector((line) => line[0]).left(matching, time);
    const first = Math.max(0, near - 60);
    list.selectAll("*").remove();
    const items = list
      .selectAll("li")
      .data(matching.slice(first, near + 120))
      .join("li")
      .attr("class", (line, i) => (line[2] ? "" : "event") + (first + i === near ? " near" : ""));
    items.append("span").text((line) => seconds(line[0]));
    items.append("span").text((line) => line[1]);
    items.append("span").text((line) => line[3]);
    if (!matching.length) {
      list.append("li").attr("class", "none").text("No line matches the filter.");
    }
    const mark = list.node().querySelector(".near") ?? list.node().lastChild;
    list.node().scrollTop = mark.offsetTop - list.node().offsetTop - 60;
  }

  filter();
  return (at, note, statesThen) => {
    time = at;
    heading.text(`Events and logs at ${seconds(at)} s${note}`);
    states.text(statesThen);
    fill();
  };
}
