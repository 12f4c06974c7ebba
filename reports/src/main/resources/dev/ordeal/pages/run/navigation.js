"use strict";
/**
 * Moves and zooms the timeline by mouse, trackpad, touch, keyboard and buttons. `timeline` has
 * `draw(scale)`, `pointed()` and `pointAt(time)`. Returns the function that fits the time axis into
 * the pixels from `left` to `right`.
 */
function timeNavigation(chart, svg, data, timeline) {
  /** The shortest range in seconds; times are stored to a tenth of a millisecond. */
  const SHORTEST = 0.01;
  /** One step of a wheel zooms no more than this power of two; a trackpad sends many smaller ones. */
  const WHEEL_STEP = 0.5;
  const deepest = Math.max(1, data.end / SHORTEST);
  const first = [data.view.from, data.view.to];
  const all = [0, data.end];
  const whole = d3.scaleLinear(all, [0, 1]);
  let range = first;

  const zoom = d3
    .zoom()
    .scaleExtent([1, deepest])
    // The wheel alone scrolls the page.
    .filter((event) => (event.type === "wheel" ? zooms(event) : !event.button))
    .wheelDelta((event) => Math.max(-WHEEL_STEP, Math.min(WHEEL_STEP, -0.02 * pixels(event, event.deltaY))))
    .on("zoom", (event) => {
      const shown = event.transform.rescaleX(whole);
      range = shown.domain();
      timeline.draw(shown);
      describe();
    });

  /** Browsers report a pinch on a trackpad as the wheel with Ctrl. */
  function zooms(event) {
    return event.ctrlKey || event.metaKey;
  }

  function pixels(event, delta) {
    return event.deltaMode ? 30 * delta : delta;
  }

  function length() {
    return range[1] - range[0];
  }

  /** Shows a range, or the nearest one that lies within the run. */
  function show([from, to]) {
    const scale = Math.max(1, Math.min(deepest, data.end / (to - from)));
    const start = Math.max(0, Math.min(from, data.end - data.end / scale));
    svg.call(zoom.transform, d3.zoomIdentity.translate(whole(0) - whole(start) * scale, 0).scale(scale));
  }

  function move(seconds) {
    show(range.map((at) => at + seconds));
  }

  /** The marked moment keeps its place; if it is out of view, the middle does. */
  function zoomBy(factor) {
    const at = timeline.pointed();
    const fixed = at >= range[0] && at <= range[1] ? at : d3.mean(range);
    const allowed = Math.min(factor, length() / SHORTEST);
    show(range.map((end) => fixed + (end - fixed) / allowed));
  }

  /** Moves the marked moment, and the range with it at an edge. */
  function step(share) {
    const within = Math.max(range[0], Math.min(range[1], timeline.pointed()));
    const at = within + share * length();
    move(Math.min(0, at - range[0]) + Math.max(0, at - range[1]));
    timeline.pointAt(at);
  }

  function isShown(other) {
    return range.every((at, i) => Math.abs(at - other[i]) < length() * 1e-4);
  }

  const actions = {
    first: { run: () => (show(first), timeline.pointAt(data.pointed)), isDone: () => isShown(first) },
    whole: { run: () => show(all), isDone: () => isShown(all) },
    in: { run: () => zoomBy(2), isDone: () => length() < SHORTEST * 1.001 },
    out: { run: () => zoomBy(0.5), isDone: () => isShown(all) },
  };
  const buttons = d3.selectAll(".controls button").datum((_, i, nodes) => actions[nodes[i].dataset.action]);

  function describe() {
    const time = d3.format(`.${length() < 10 ? 3 : 1}f`);
    d3.select("#range").text(`Showing ${time(Math.abs(range[0]))} s to ${time(range[1])} s of ${time(data.end)} s`);
    // A disabled button would lose the focus.
    buttons.attr("aria-disabled", (action) => action.isDone());
  }

  svg.call(zoom).on("dblclick.zoom", null);
  chart.addEventListener(
    "wheel",
    (event) => {
      const sideways = event.shiftKey ? event.deltaX || event.deltaY : Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
      // Otherwise the browser would zoom the whole page once the timeline is at its limit.
      if (zooms(event) || sideways) {
        event.preventDefault();
      }
      if (sideways && !zooms(event)) {
        move((pixels(event, sideways) / (whole(data.end) - whole(0))) * length());
      }
    },
    { passive: false },
  );
  chart.addEventListener("keydown", (event) => {
    const share = event.shiftKey ? 0.2 : 0.01;
    const run = {
      ArrowLeft: () => step(-share),
      ArrowRight: () => step(share),
      "+": actions.in.run,
      "=": actions.in.run,
      "-": actions.out.run,
      0: actions.whole.run,
      Escape: actions.first.run,
    }[event.key];
    if (run && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      run();
    }
  });
  buttons.on("click", (_, action) => action.run());
  document.querySelector(".controls").hidden = false;

  return (left, right) => {
    const extent = [[left, 0], [right, 1]];
    whole.range([left, right]);
    zoom.extent(extent).translateExtent(extent);
    show(range);
  };
}
