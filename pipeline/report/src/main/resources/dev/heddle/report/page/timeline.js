// The timeline of a long execution in simulated time: one lane for each node, on an axis of time.

/** The labels of the faults that hold a node up for some time. */
const STALLS = {"pause": "paused", "slow-disk": "slow disk"};
const MAX_STRIPS = 4;
const MARKS_PER_LANE = 200;
/** The gap between labels, as in the style sheet. */
const LABEL_GAP_PIXELS = 3;

function secondsOf(step) { return parseFloat(step.time); }

/** Returns the elements of a string such as "[a, b]". */
function elementsOf(list) {
  return list === null || list === "[]" ? [] : list.slice(1, -1).split(", ");
}

/** Turns changes, each a step with the labels that hold from then on, into spans {label, from, until} of steps. */
function spansOf(changes, last) {
  const open = new Map();
  const spans = [];
  for (const {step, labels} of changes) {
    for (const [label, span] of open) {
      if (!labels.includes(label)) {
        span.until = step;
        open.delete(label);
      }
    }
    labels.filter(label => !open.has(label)).forEach(label => {
      open.set(label, {label, from: step, until: last});
      spans.push(open.get(label));
    });
  }
  return spans;
}

/** Names the links that are cut after a step: by the step itself if it is a partition. */
function labelOfCuts(step) {
  return step.kind === "partition" ? step.event.replace(/^partition /, "") : "cut " + step.cuts.join(", ");
}

class Timeline {
  constructor(execution, listener) {
    this.execution = execution;
    this.listener = listener;
    this.end = secondsOf(execution.steps.at(-1)) || 1;
    this.root = $("lanes");
    this.textWidth = ruler("12px");
  }

  /** Draws the lanes for the present width of the page. */
  draw() {
    const {execution} = this;
    if (this.root.clientWidth === 0) { return; }
    this.root.replaceChildren();
    this.#axis();
    this.#network();
    execution.lanes.forEach((lane, index) => lane.client || this.#node(index));
  }

  /** Moves the cursor to a step. */
  show(step) { this.root.style.setProperty("--cursor", this.#percent(step) + "%"); }

  #percent(step) { return 100 * secondsOf(this.execution.step(step)) / this.end; }

  #lane(name, className) {
    const lane = html("div", "lane " + className, null, this.root);
    html("b", null, name, lane);
    const track = html("div", "track", null, lane);
    track.addEventListener("click", event => {
      if (event.target.closest("button") === null) {
        const box = track.getBoundingClientRect();
        const seconds = this.end * (event.clientX - box.left) / box.width;
        this.listener.zoom(this.execution.steps.findLast(step => secondsOf(step) <= seconds)?.step ?? 1);
      }
    });
    return track;
  }

  #axis() {
    const strip = html("div", "strip", null, this.#lane("", "axis"));
    const unit = 10 ** Math.floor(Math.log10(this.end / 3));
    const distance = [1, 2, 5].map(factor => factor * unit).find(each => this.end / each <= 7);
    for (let i = 0; i * distance < this.end * 0.95; i++) {
      const tick = html("span", "tick", `${Number((i * distance).toPrecision(3))}s`, strip);
      tick.style.left = 100 * i * distance / this.end + "%";
    }
  }

  #network() {
    const changes = this.execution.steps.filter(step => step.lane === null && !step.byRule).map(step => ({
      step: step.step, labels: step.cuts ? [labelOfCuts(step)] : []}));
    if (changes.length > 0) {
      const track = this.#lane("network", "");
      this.#strip(spansOf(changes, this.execution.count), () => "bad", track);
      this.#marks(this.execution.steps.filter(step => step.lane === null), track);
    }
  }

  #node(index) {
    const {execution} = this;
    const name = execution.lanes[index].name;
    const track = this.#lane(name, execution.violation?.nodes.includes(name) ? "guilty" : "");
    const values = field => execution.fields.get(name).get(field) ?? [];
    const moments = [...execution.lives[index].map(life => life.from), ...values("members").map(each => each.step)];
    const status = moments.sort((a, b) => a - b).map(step => ({step, labels: [this.#status(index, step)]}));
    this.#strip(spansOf(status, execution.count),
      label => label === "not running" ? "bad" : /^(Up|running)$/.test(label) ? "" : "odd", track);
    const ends = execution.lives[index].filter(life => !life.up).map(life => ({step: life.from, value: null}));
    const runs = spansOf([...values("runs"), ...ends].sort((a, b) => a.step - b.step).map(({step, value}) => {
      const all = elementsOf(value);
      const entities = all.filter(each => each.startsWith("entity "));
      return {step, labels: entities.length <= 2 ? all
        : [...all.filter(each => !entities.includes(each)), `${entities.length} entities`]};
    }), execution.count);
    const rowOf = span => span.label.replace(/^\d+ /, "");
    [...new Set(runs.map(rowOf))].slice(0, MAX_STRIPS)
      .forEach(row => this.#strip(runs.filter(span => rowOf(span) === row), () => "runs", track));
    const steps = execution.onLane[index].map(number => execution.step(number));
    this.#pauses(steps.filter(step => step.kind in STALLS), track);
    this.#marks(steps, track);
  }

  #pauses(steps, track) {
    this.#bands(steps.map(step => ({label: STALLS[step.kind], from: step.step, title: step.words,
      seconds: Math.min(parseFloat(step.event.split(" ").at(-1)), this.end - secondsOf(step))})), () => "bad", track);
  }

  /** Returns a node's status after a step, in its own view, and the members that it cannot reach. */
  #status(index, step) {
    if (!this.execution.up(index, step)) { return "not running"; }
    const name = this.execution.lanes[index].name;
    const members = elementsOf(this.execution.state(index, step).find(each => each.field === "members")?.value ?? null);
    const lost = members.filter(each => each.endsWith("unreachable")).map(each => each.split(" ")[0]);
    const own = members.find(each => each.startsWith(name + " "))?.split(" ")[1] ?? "running";
    return lost.length === 0 ? own : `${own}, cannot reach ${lost.join(", ")}`;
  }

  #strip(spans, classOf, track) {
    const at = step => secondsOf(this.execution.step(step));
    this.#bands(spans.map(span => ({...span, seconds: at(span.until) - at(span.from)})), classOf, track);
  }

  /** Draws a row of bands. A label that does not fit into its band stands below the row, with its time. */
  #bands(spans, classOf, track) {
    const strip = html("div", "strip", null, track);
    const captions = [];
    for (const {label, from, seconds, title} of spans) {
      const fits = this.textWidth(label) + 8 <= track.clientWidth * seconds / this.end;
      const band = this.#button("band " + classOf(label), fits ? label : "", from, title ?? label, strip);
      band.style.width = 100 * seconds / this.end + "%";
      band.setAttribute("aria-label", label);
      if (!fits) {
        const text = `${secondsOf(this.execution.step(from)).toFixed(1)}s ${label}`;
        captions.push(this.#button("caption " + classOf(label), text, from, title ?? label));
      }
    }
    this.#arrange(captions, track);
  }

  /** Marks the steps of the explanation by their numbers, and faults and warnings by a sign. */
  #marks(steps, track) {
    const strip = html("div", "strip", null, track);
    const taken = new Set();
    const pins = [];
    for (const step of steps) {
      const warning = step.log?.find(line => line.level === "WARN" || line.level === "ERROR");
      const place = Math.round(this.#percent(step.step) * MARKS_PER_LANE / 100);
      if (step.line?.told) {
        html("span", "moment", "●", strip).style.left = this.#percent(step.step) + "%";
        pins.push(this.#button("pin", step.step, step.step, step.words));
      } else if ((warning || FAULTS.has(step.kind)) && !taken.has(place)) {
        taken.add(place);
        this.#button(warning ? "warning" : "warning bad", "!", step.step, warning?.text ?? step.words, strip);
      }
    }
    this.#arrange(pins, track);
  }

  /** Lines up labels in their order, each as near to its time as the others allow. They wrap if the lane is full. */
  #arrange(labels, track) {
    html("div", "labels", null, track).append(...labels);
    const widths = labels.map(label => label.getBoundingClientRect().width + LABEL_GAP_PIXELS);
    const room = track.clientWidth;
    let spare = widths.reduce((rest, width) => rest - width, room);
    let used = 0;
    labels.forEach((label, i) => {
      const margin = Math.max(0, Math.min(spare, room * parseFloat(label.style.left) / 100 - used));
      label.style.marginLeft = 100 * margin / room + "%";
      spare -= margin;
      used += margin + widths[i];
    });
  }

  #button(className, text, step, title, parent) {
    const button = html("button", className, text, parent);
    button.type = "button";
    button.title = `${this.execution.step(step).time}: ${clipped(title, 300)}`;
    button.style.left = this.#percent(step) + "%";
    button.addEventListener("click", () => this.listener.zoom(step));
    return button;
  }
}
