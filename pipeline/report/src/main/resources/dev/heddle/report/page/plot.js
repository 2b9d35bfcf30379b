// The rates, the latencies and the largest queues of an execution over time. It takes the place of a SequenceDiagram.

const PLOT_MARGIN = {left: 58, right: 18, top: 8, bottom: 22};

/** Returns round values from 0 to at least the given one. */
function ticksUpTo(most, count) {
  const rough = Math.max(most, 1) / count;
  const unit = 10 ** Math.floor(Math.log10(rough));
  const step = Math.max(1, unit * [1, 2, 5, 10].find(factor => factor * unit >= rough));
  return Array.from({length: Math.ceil(Math.max(most, 1) / step) + 1}, (_, i) => i * step);
}

class LoadPlot {
  constructor(execution) {
    this.plot = execution.explanation.plot;
    const root = $("sequence");
    root.replaceChildren();
    this.panels = [["Per second", this.plot.rates, "rate"], ["Waiting", this.plot.queues, "queue"],
      ["Latency in ms", this.plot.latencies, "queue"]]
      .filter(([, series]) => series.length > 0).map(([title, series, kind]) => this.#panel(title, series, kind, root));
    const key = html("p", "plot-key", null, root);
    for (const fault of this.plot.marks.faults) {
      html("span", "is-span", `${fault.from.toFixed(1)}s: ${fault.words}`, key);
    }
    if (this.plot.marks.deadline !== null) { html("span", "is-deadline", "deadline for the recovery", key); }
    this.draw();
  }

  select() {}

  draw() {
    this.panels.forEach(panel => this.#drawPanel(panel));
  }

  #panel(title, series, kind, root) {
    const figure = html("figure", "plot", null, root);
    const caption = html("figcaption", "plot-key", null, figure);
    html("b", null, title, caption);
    const values = series.map((line, i) => html("output", null, null, html("span", `${kind}-${i}`, line.name, caption)));
    const time = html("output", "when", null, caption);
    const label = `${title}, over simulated time: ${series.map(line => line.name).join(", ")}`;
    const canvas = svg("svg", {role: "img", "aria-label": label}, html("div", "plot-area", null, figure));
    const panel = {series, kind, canvas, values, time};
    canvas.addEventListener("pointermove", event => {
      const seconds = panel.secondsAt(event.clientX - canvas.getBoundingClientRect().left);
      this.#point(this.plot.seconds.findIndex(end => end >= seconds));
    });
    canvas.addEventListener("pointerleave", () => this.#point(-1));
    return panel;
  }

  /** Shows the values of one interval in the captions, or none for the index -1. */
  #point(index) {
    for (const {series, values, time, cursor, x} of this.panels) {
      series.forEach((line, i) => {
        values[i].textContent = line.values[index]?.toLocaleString("en", {maximumFractionDigits: 1}) ?? "";
      });
      time.textContent = index < 0 ? "" : `at ${this.plot.seconds[index]}s`;
      cursor.setAttribute("visibility", index < 0 ? "hidden" : "visible");
      cursor.setAttribute("transform", `translate(${x(this.plot.seconds[index] ?? 0)})`);
    }
  }

  #drawPanel(panel) {
    const {canvas, series, kind} = panel;
    const {seconds, marks} = this.plot;
    const {width, height} = canvas.getBoundingClientRect();
    const {left, top} = PLOT_MARGIN;
    const right = width - PLOT_MARGIN.right;
    const bottom = height - PLOT_MARGIN.bottom;
    const end = Math.max(1, ...seconds, ...marks.faults.map(fault => fault.to));
    const levels = ticksUpTo(Math.max(...series.flatMap(line => line.values)), 4);
    const x = panel.x = time => left + (right - left) * time / end;
    const y = value => bottom - (bottom - top) * value / levels.at(-1);
    const upright = (at, className) => svg("line", {x1: at, x2: at, y1: top, y2: bottom, class: className}, canvas);
    panel.secondsAt = pixels => end * (pixels - left) / (right - left);

    canvas.replaceChildren();
    for (const fault of marks.faults) {
      const span = {x: x(fault.from), y: top, width: Math.max(2, x(fault.to) - x(fault.from)), height: bottom - top};
      svg("title", {}, svg("rect", {...span, class: "span"}, canvas)).textContent = fault.words;
      upright(x(fault.from), "span-start");
    }
    for (const level of levels) {
      svg("line", {x1: left, x2: right, y1: y(level), y2: y(level), class: "grid"}, canvas);
      svg("text", {x: left - 6, y: y(level) + 4, "text-anchor": "end"}, canvas).textContent = level.toLocaleString("en");
    }
    for (const time of ticksUpTo(end, Math.max(2, width / 110)).filter(tick => tick <= end)) {
      svg("text", {x: x(time), y: bottom + 15, "text-anchor": "middle"}, canvas).textContent = `${time}s`;
    }
    if (marks.deadline !== null && marks.deadline <= end) { upright(x(marks.deadline), "deadline"); }
    series.forEach((line, i) => {
      // The line breaks at an interval without a value. A lone value gets a dash of its own.
      const runs = [[]];
      line.values.forEach((value, at) => value === null ? runs.push([]) : runs.at(-1).push([x(seconds[at]), y(value)]));
      for (const run of runs.filter(each => each.length > 0)) {
        const corners = run.length > 1 ? run : [-3, 3].map(offset => [run[0][0] + offset, run[0][1]]);
        const points = corners.map(corner => corner.map(pixels => pixels.toFixed(1)).join()).join(" ");
        svg("polyline", {points, class: `${kind}-${i}`}, canvas);
      }
    });
    panel.cursor = upright(0, "cursor");
    panel.cursor.setAttribute("visibility", "hidden");
  }
}
