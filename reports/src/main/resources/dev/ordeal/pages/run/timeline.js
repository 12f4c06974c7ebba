"use strict";
// Draws the timeline from the data of the page. It computes no figures: all of them come from the checks.
(() => {
  const data = JSON.parse(document.getElementById("data").textContent);
  const chart = document.getElementById("chart");
  const showLogs = logPane(document.getElementById("moment"), data);
  const ROW = 17;
  const GAP = 7;
  const RIGHT = 12;
  /** What fits between the margins of A4 and Letter, in pixels. */
  const PAPER = 680;
  const DARK = new Set(["fault", "leader", "commits", "broken", "undecided", "firing", "detection", "election"]);
  const pen = document.createElement("canvas").getContext("2d");
  const seconds = d3.format(".3f");
  const otherClients = [["reads", 26], ["application", 48]].filter(([caption]) =>
    ["succeeded", "lost", "failed"].some((kind) => data[caption][kind].some(Boolean)),
  );

  const svg = d3.select(chart).append("svg");
  const clip = svg.append("clipPath").attr("id", "plot").append("rect");
  const names = svg.append("g");
  const plot = svg.append("g").attr("clip-path", "url(#plot)");
  const axis = svg.append("g");
  const pointer = svg.append("line").attr("class", "pointer").attr("visibility", "hidden");

  let left = 0;
  let width = 0;
  let height = 0;
  let shown = d3.scaleLinear();
  let pointed = data.pointed;
  let printing = false;
  let pinned = false;

  function textWidth(caption, bold) {
    pen.font = (bold ? "600 " : "") + '12px system-ui, "Liberation Sans", Arial, sans-serif';
    return pen.measureText(caption).width;
  }

  /** As much of the text as fits. */
  function truncated(caption, room, bold) {
    if (textWidth(caption, bold) <= room) {
      return caption;
    }
    if (room < 20) {
      return "";
    }
    const lengths = d3.range(1, caption.length);
    const tooLong = d3.bisector((length) => textWidth(caption.slice(0, length) + "…", bold)).right(lengths, room);
    return tooLong > 2 ? caption.slice(0, lengths[tooLong - 1]) + "…" : "";
  }

  function name(caption, y, style) {
    names
      .append("text")
      .attr("class", "name " + (style || ""))
      .attr("y", y)
      .text(truncated(caption, left - 8, true))
      .append("title")
      .text(caption);
  }

  function box(x, y, w, h, style) {
    return plot
      .append("rect")
      .attr("class", style)
      .attr("x", x)
      .attr("y", y)
      .attr("width", Math.max(0, w))
      .attr("height", h);
  }

  function text(caption, x, y, style) {
    return plot.append("text").attr("class", style || null).attr("x", x).attr("y", y).text(caption);
  }

  /**
   * One row of bars, each with its caption inside, or behind it if there is room before the next.
   * Where there are rows over each other, captions stay inside, and clear of the bars that cover theirs.
   */
  function bars(row, y, h, covering) {
    const inView = (bar) => shown(bar[1]) >= left && shown(bar[0]) <= left + width;
    const visible = row.filter(inView);
    const above = (covering || []).filter(inView).map((bar) => [shown(bar[0]), shown(bar[1])]);
    visible.forEach((bar, i) => {
      const style = bar[2].toLowerCase();
      const from = Math.max(left, shown(bar[0]));
      const to = Math.min(left + width, Math.max(shown(bar[1]), from + 2));
      box(from, y, to - from, h, style).append("title").text(bar[3]);
      let start = from;
      above.forEach((other) => {
        start = other[0] <= start + 4 ? Math.max(start, other[1]) : start;
      });
      const room = Math.min(to, d3.min(above.filter((other) => other[0] > start), (other) => other[0]) ?? to) - start;
      const inside = truncated(bar[3], room - 8);
      const next = i + 1 < visible.length ? shown(visible[i + 1][0]) : left + width;
      const behind = !covering && textWidth(bar[3]) + 8 <= next - to;
      if (inside === bar[3] || !behind) {
        text(inside, start + 4, y + h - 4, DARK.has(style) ? "on-dark" : "");
      } else {
        text(bar[3], to + 4, y + h - 4);
      }
    });
  }

  /** How many operations succeeded, were lost and failed per second, one above the other. */
  function rates(found, y, h) {
    const rate = (count, i) => count / (found.edges[i + 1] - found.edges[i]);
    const intervals = d3.range(found.succeeded.length);
    const succeeded = (i) => found.succeeded[i];
    const acknowledged = (i) => succeeded(i) + found.lost[i];
    const all = (i) => acknowledged(i) + found.failed[i];
    // A burst, as after an outage, must not flatten the rest.
    const usual = d3.quantile(intervals, 0.9, (i) => rate(all(i), i)) || 1;
    const up = d3.scaleLinear([0, 1.4 * usual], [y + h, y]).clamp(true);
    const steps = intervals
      .filter((i) => shown(found.edges[i + 1]) > left + 0.5 && shown(found.edges[i]) < left + width - 0.5)
      .flatMap((i) => [[found.edges[i], i], [found.edges[i + 1], i]]);
    const area = (bottom, top) =>
      d3
        .area()
        .x((step) => Math.max(left, Math.min(left + width, shown(step[0]))))
        .y0((step) => up(rate(bottom(step[1]), step[1])))
        .y1((step) => up(rate(top(step[1]), step[1])));
    const longest = d3.max(steps, ([, i]) => found.edges[i + 1] - found.edges[i]);
    d3.select("#interval").text(longest ? `; operations are counted in intervals of up to ${d3.format(".2~r")(longest)} s` : "");
    plot.append("path").attr("class", "area succeeded").attr("d", area(() => 0, succeeded)(steps));
    plot.append("path").attr("class", "area failed").attr("d", area(acknowledged, all)(steps));
    plot.append("path").attr("class", "area lost").attr("d", area(succeeded, acknowledged)(steps));
    // A mark at the top keeps a single lost write visible at any scale.
    intervals.filter((i) => found.lost[i]).forEach((i) => {
      const from = shown(found.edges[i]);
      box(from, y, Math.max(4, shown(found.edges[i + 1]) - from + 1), 5, "lost");
    });
  }

  /**
   * Names every phase, however short: names move aside, and lines lead to what they name. In a narrow
   * window they are in two rows.
   */
  function phaseNames(phases, y) {
    const labels = phases
      .filter((phase) => shown(phase.to) >= left && shown(phase.from) <= left + width)
      .map((phase) => ({
        text: phase.name,
        width: textWidth(phase.name) + 10,
        at: (Math.max(left, shown(phase.from)) + Math.min(left + width, shown(phase.to))) / 2,
      }));
    const rows = d3.sum(labels, (label) => label.width) > width ? 2 : 1;
    d3.range(rows).forEach((row) => {
      const names = labels.filter((_, i) => i % rows === row);
      placeAside(names);
      names.forEach((label) => {
        const middle = label.x + label.width / 2;
        plot.append("path").attr("class", "leader-line").attr("d", `M${label.at},${y}L${middle},${y + 7 + 14 * row}`);
        text(label.text, label.x + 5, y + 18 + 14 * row, "over");
      });
    });
    return 20 + 14 * (rows - 1);
  }

  /** Places labels as close to what they name as their neighbours and the edges allow. */
  function placeAside(labels) {
    let edge = left;
    labels.forEach((label) => {
      label.x = Math.max(edge, label.at - label.width / 2);
      edge = label.x + label.width;
    });
    edge = left + width;
    [...labels].reverse().forEach((label) => {
      label.x = Math.min(label.x, edge - label.width);
      edge = label.x;
    });
  }

  /** Draws the outage with its phases, and returns how high that is. */
  function outage(y) {
    const out = data.outage;
    const row = out.phases.length
      ? out.phases.map((part) => [part.from, part.to, part.known ? part.name : "unknown", ""])
      : [[out.from, out.to, "unknown", ""]];
    bars(row, y, ROW - 4);
    return ROW - 4 + (out.phases.length ? phaseNames(out.phases, y + ROW - 4) : 0);
  }

  function outageLabel(y) {
    const out = data.outage;
    const from = Math.max(left, shown(out.from));
    const to = Math.min(left + width, shown(out.to));
    const caption = out.length + " without writes";
    if (to > from && textWidth(caption, true) + 8 <= to - from) {
      text(caption, (from + to) / 2, y, "name over").attr("text-anchor", "middle");
    }
  }

  /** The instant by which writes had to resume; at the edge if it is out of view. */
  function limit(top, bottom) {
    const at = data.outage && data.outage.limit;
    if (at == null) {
      return;
    }
    const x = shown(at);
    const caption = "promised outage limit" + (x > left + width ? ` at ${seconds(at)} s →` : "");
    if (x < left || shown(data.outage.from) > left + width) {
      return;
    }
    const end = Math.min(x, left + width) - 5;
    if (x <= left + width) {
      plot.append("line").attr("class", "limit").attr("x1", x).attr("x2", x).attr("y1", top).attr("y2", bottom);
    }
    const fits = end - textWidth(caption) >= left;
    text(caption, fits ? end : x + 5, top + 11, "over").attr("text-anchor", fits ? "end" : "start");
  }

  /** All labels have as many decimals as their step needs, and none reaches beyond the picture. */
  function axisOfTime() {
    const [from, to] = shown.domain();
    const count = Math.max(2, Math.floor(width / 100));
    const format = d3.format(`.${d3.precisionFixed(d3.tickStep(from, to, count))}f`);
    const label = (at) => format(at) + " s";
    const ticks = shown.ticks(count).filter((at) => shown(at) + textWidth(label(at)) / 2 <= left + width + RIGHT);
    axis.attr("transform", "translate(0,18)").call(d3.axisTop(shown).tickValues(ticks).tickFormat(label).tickSizeOuter(0));
  }

  function draw(scale) {
    shown = scale;
    names.selectAll("*").remove();
    plot.selectAll("*").remove();
    axisOfTime();
    let y = 22;
    const top = y;
    const lane = (caption, h, style) => {
      box(left, y, width, h, "band");
      name(caption, y + Math.min(h, ROW) - 4, style);
    };
    lane("writes", 64);
    rates(data.writes, y, 64);
    if (data.outage) {
      outageLabel(y + 30);
    }
    y += 64;
    if (data.outage) {
      name("outage", y + 12, "quiet");
      y += 1 + outage(y + 1);
    }
    limit(top, y);
    y += GAP;
    for (const [caption, height] of otherClients) {
      lane(caption, height);
      rates(data[caption], y, height);
      y += height + GAP;
    }
    const promises = (observations, style) =>
      d3.group(observations.filter((each) => each.promise !== "writes-out"), (each) => each.promise).forEach(
        (found, promise) => {
          const rows = apart(found.map((each) => [each.from, each.to, style, each.text]));
          lane(promise, ROW * rows.length, style);
          rows.forEach((row) => {
            bars(row, y, ROW - 1);
            y += ROW;
          });
          y += GAP;
        },
      );
    promises(data.violations, "broken");
    promises(data.gaps, "undecided");
    const places = new Map();
    data.lanes.forEach((each, i) => {
      const begin = y;
      // The role of a node is drawn behind its other two rows.
      if (isNode(each, i)) {
        lane(each.name, 2 * ROW);
        bars(each.rows[2], y, 2 * ROW, each.rows[1]);
        bars(each.rows[0], y, ROW, []);
        bars(each.rows[1], y + ROW, ROW, []);
        y += 2 * ROW;
      } else {
        const rows = each.rows.length ? each.rows : [[]];
        lane(each.name, ROW * rows.length);
        rows.forEach((row) => {
          bars(row, y, ROW - 1);
          y += ROW;
        });
      }
      places.set(each.name, [begin, y]);
      y += GAP;
    });
    conflicts(places);
    height = y;
    svg.attr("height", height).attr("viewBox", `0 0 ${svg.attr("width")} ${height}`);
    clip.attr("x", left).attr("y", 0).attr("width", width).attr("height", height);
    point(pointed);
  }

  /** Frames nodes that broke a promise together, such as two that accepted writes at once. */
  function conflicts(places) {
    data.violations
      .filter((each) => ["leaders-at-once", "split brain"].includes(each.promise) && each.nodes.length > 1)
      .forEach((each) => {
        const rows = each.nodes.map((node) => places.get(node)).filter(Boolean);
        if (rows.length > 1) {
          const y = d3.min(rows, (row) => row[0]) - 2;
          const x = Math.max(left - 5, shown(each.from));
          const h = d3.max(rows, (row) => row[1]) + 2 - y;
          const to = Math.min(left + width + 5, Math.max(shown(each.from) + 3, shown(each.to)));
          box(x, y, to - x, h, "conflict").append("title").text(each.text);
          conflictName(Math.max(left, x), Math.min(left + width, to), y + h - ROW - 6);
        }
      });
  }

  /** In the frame if it fits, else beside it. */
  function conflictName(from, to, y) {
    const caption = "two writers at once";
    const needs = textWidth(caption, true) + 8;
    if (to > from && from < left + width && to > left) {
      const inside = to - from >= needs;
      const after = inside || to + needs <= left + width;
      text(caption, inside ? to - 4 : after ? to + 4 : from - 4, y, "name broken over").attr("text-anchor", inside || !after ? "end" : "start");
    }
  }

  /** Bars that overlap are in different rows; of many only the first few rows are drawn. */
  function apart(all) {
    const rows = [];
    d3.sort(all, (bar) => bar[0]).forEach((bar) => {
      const free = rows.find((row) => row.at(-1)[1] <= bar[0]);
      if (free) {
        free.push(bar);
      } else {
        rows.push([bar]);
      }
    });
    return rows.slice(0, 6);
  }

  /** The rows of a node: whether it has the leader key, whether it accepts writes, and its role. */
  function isNode(lane, i) {
    return i > 0 && lane.rows.length === 3;
  }

  /** One state for each node: observed commits take precedence over the role, which is polled less often. */
  function states(at) {
    const captionsOf = (row) => row.filter((bar) => bar[0] <= at && at < bar[1]).map((bar) => bar[3]);
    const leaders = data.lanes.filter((lane, i) => isNode(lane, i) && captionsOf(lane.rows[0]).length);
    return data.lanes
      .map((lane, i) => {
        const captions = isNode(lane, i)
          ? lane.rows.slice(1).flatMap(captionsOf).slice(0, 1)
          : [...new Set(lane.rows.flatMap(captionsOf))];
        return [lane.name, captions];
      })
      .concat([["leader key", leaders.map((lane) => lane.name)]])
      .filter(([, captions]) => captions.length)
      .map(([name, captions]) => `${name}: ${captions.join(", ")}`)
      .join(" · ");
  }

  /** Shows what was seen and logged around a time. */
  function point(at) {
    pointed = at;
    const x = shown(at);
    pointer
      .attr("visibility", x >= left && x <= left + width ? "visible" : "hidden")
      .attr("x1", x)
      .attr("x2", x)
      .attr("y1", 18)
      .attr("y2", height);
  }

  let waiting = false;
  function pointAt(at) {
    point(Math.min(data.end, Math.max(0, at)));
    if (!waiting) {
      waiting = true;
      requestAnimationFrame(() => {
        waiting = false;
        showLogs(pointed, pinned ? " (pinned; click the timeline to unpin)" : "", states(pointed));
      });
    }
  }

  function timeOf(event) {
    return shown.invert(Math.max(left, d3.pointer(event, svg.node())[0]));
  }

  const fit = timeNavigation(chart, svg, data, { draw, pointAt, pointed: () => pointed });

  function resize() {
    const room = printing ? PAPER : chart.clientWidth;
    const widest = d3.max(["writes", "outage", ...otherClients.map(([caption]) => caption), ...data.lanes.map((lane) => lane.name), ...[...data.violations, ...data.gaps].map((each) => each.promise)], (caption) => textWidth(caption, true));
    left = Math.ceil(Math.min(widest + 10, room * 0.24));
    width = Math.max(50, room - left - RIGHT);
    svg.attr("width", room);
    fit(left, left + width);
  }

  svg.on("pointermove", (event) => pinned || pointAt(timeOf(event)));
  svg.on("click", (event) => {
    pinned = !pinned;
    pointAt(timeOf(event));
  });
  for (const [type, isPrinting] of [["beforeprint", true], ["afterprint", false]]) {
    addEventListener(type, () => {
      printing = isPrinting;
      resize();
    });
  }
  new ResizeObserver(() => chart.clientWidth !== +svg.attr("width") && resize()).observe(chart);
  resize();
  pointAt(data.pointed);
})();
