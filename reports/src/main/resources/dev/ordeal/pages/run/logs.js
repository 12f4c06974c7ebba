"use strict";
/**
 * The pane of events and log lines, with a filter by source and by text. Returns the function that shows
 * the lines around a time. A line is [time, source, whether it is from a log, text].
 */
function logPane(element, data) {
  const EVENTS = "";
  /** Only so many lines are drawn at a time, since the list follows the mouse. */
  const BEFORE = 60;
  const AFTER = 120;
  const MORE = 500;
  const seconds = d3.format(".3f");
  const sourceOf = (line) => (line[2] ? line[1] : EVENTS);
  const hidden = new Set(data.hiddenLogs);
  const pane = d3.select(element);
  const heading = pane.append("h3");
  const states = pane.append("p").attr("class", "states");
  const filters = pane.append("p").attr("class", "filters");
  const list = pane.append("ol").attr("tabindex", 0);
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
  const files = pane.append("small").attr("class", "files");
  if (data.omitted) {
    files.append("span").text(`This page leaves out the ${data.omitted} lines that are farthest from faults and changes of leader. `);
  }
  if (data.files.length) {
    files.append("span").text("Complete files: ");
    files.selectAll("a").data(data.files).join("a").attr("href", (file) => file.link).text((file) => file.name);
  }

  function filter() {
    const wanted = search.property("value").toLowerCase();
    matching = data.moments.filter((line) => !hidden.has(sourceOf(line)) && line[3].toLowerCase().includes(wanted));
    fill();
  }

  function fill() {
    const near = d3.bisector((line) => line[0]).left(matching, time);
    draw(Math.max(0, near - BEFORE), near + AFTER, near, near);
  }

  /** Draws the lines from `first` up to `end`, marks line `near`, and scrolls to line `top`. */
  function draw(first, end, near, top) {
    list.selectAll("*").remove();
    const items = list
      .selectAll("li")
      .data(matching.slice(first, end))
      .join("li")
      .attr("class", (line, i) => (line[2] ? "" : "event") + (first + i === near ? " near" : ""));
    items.append("span").text((line) => seconds(line[0]));
    items.append("span").text((line) => line[1]);
    items.append("span").text((line) => line[3]);
    if (first > 0) {
      more(list.insert("li", "li"), first, "earlier", () => draw(Math.max(0, first - MORE), end, near, first));
    }
    if (end < matching.length) {
      more(list.append("li"), matching.length - end, "later", () => draw(first, end + MORE, near, end));
    }
    if (!matching.length) {
      list.append("li").attr("class", "none").text("No line matches the filter.");
    }
    const mark = items.nodes()[top - first] ?? list.node().lastChild;
    list.node().scrollTop = mark.offsetTop - list.node().offsetTop - 60;
  }

  function more(item, count, which, show) {
    item
      .attr("class", "more")
      .text(`${count} ${which} ${count === 1 ? "line is" : "lines are"} not shown. `)
      .append("button")
      .attr("type", "button")
      .text(`show ${Math.min(count, MORE)} more`)
      .on("click", () => {
        show();
        list.node().focus({ preventScroll: true });
      });
  }

  filter();
  return (at, note, statesThen) => {
    time = at;
    heading.text(`Events and logs at ${seconds(at)} s${note}`);
    states.text(statesThen);
    fill();
  };
}
