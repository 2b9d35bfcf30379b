// The space-time diagram. Only the visible part is drawn.

const SVG = "http://www.w3.org/2000/svg";
/** The number of steps in each block of the index by which the visible messages are found. */
const BLOCK_STEPS = 64;
/** The height of a step that has no text: a minor step, or one in a quiet period. */
const QUIET_PIXELS = 2;
/** The height of the row that stands for a run of omitted steps. */
const OMISSION_PIXELS = 18;
/** The class of a step, by its mark from Execution.relations. */
const RELATIONS = ["beside", "past", "future", "chosen"];

function svg(name, attributes, parent) {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) {
    element.setAttribute(key, value);
  }
  parent?.append(element);
  return element;
}

function html(name, className, text, parent) {
  const element = document.createElement(name);
  if (className) { element.className = className; }
  if (text !== undefined && text !== null) { element.textContent = text; }
  parent?.append(element);
  return element;
}

/** Returns a function that measures the width of texts in pixels. */
function ruler(font) {
  const context = document.createElement("canvas").getContext("2d");
  context.font = font + " " + getComputedStyle(document.documentElement).fontFamily;
  return text => context.measureText(text).width;
}

class Diagram {
  constructor(execution) {
    this.execution = execution;
    this.scroll = document.getElementById("scroll");
    this.canvas = document.getElementById("canvas");
    this.lines = document.getElementById("lines");
    this.rows = document.getElementById("rows");
    this.names = document.getElementById("names");
    this.marks = new Uint8Array(execution.count + 1);
    this.tops = new Float64Array(execution.count + 2);
    this.blocks = Array.from({length: Math.ceil((execution.count + 1) / BLOCK_STEPS) + 1}, () => []);
    execution.messages.filter(message => message.kind === "message" && !message.internal)
      .forEach(message => this.#index(message));
    this.measure();
  }

  #index(message) {
    const last = Math.floor((message.ended || message.sent) / BLOCK_STEPS);
    for (let block = Math.floor(message.sent / BLOCK_STEPS); block <= last; block++) {
      this.blocks[block].push(message);
    }
  }

  /** Fits the lanes into the width. Text that needs several lines makes its row higher. */
  measure() {
    const width = this.scroll.clientWidth;
    if (width === 0) { return; }
    this.narrow = width < 560 && !this.printing;
    this.scroll.classList.toggle("narrow", this.narrow);
    this.gutter = this.execution.timed ? (this.narrow ? 66 : 92) : this.narrow ? 36 : 54;
    const room = (width - this.gutter) * (this.narrow ? 0.4 : 0.46);
    const nameWidth = ruler("600 13px");
    const names = Math.max(0, ...this.execution.columns.map(lane => nameWidth(lane.name)));
    this.gap = Math.max(this.narrow ? 14 : 26,
      Math.min(Math.max(84, names + 12), room / Math.max(1, this.execution.columns.length)));
    this.right = this.gutter + this.gap * this.execution.columns.length;
    this.#measureRows(width - this.right - 14);
    this.canvas.style.height = this.tops[this.execution.count + 1] + 12 + "px";
    this.lines.setAttribute("width", this.right);
    this.#drawNames(names);
    this.draw();
  }

  /** Computes the top of each row and the bottom of the last row. */
  #measureRows(width) {
    const textWidth = ruler(this.narrow ? "12.5px" : "13.5px");
    for (let number = 1; number <= this.execution.count; number++) {
      if (this.execution.step(number).omitted) {
        const first = number === 1 || !this.execution.step(number - 1).omitted;
        this.tops[number + 1] = this.tops[number] + (first ? OMISSION_PIXELS : 0);
        continue;
      }
      if (this.execution.step(number).quiet) {
        this.tops[number + 1] = this.tops[number] + QUIET_PIXELS;
        continue;
      }
      const texts = this.#texts(this.execution.step(number));
      const parts = [...texts.words.split(" ").map(word => textWidth(word + " ")),
        ...texts.badges.map(badge => textWidth(badge[1]) + 24),
        ...texts.effects.split(" ").map(word => textWidth(word + " "))];
      let lines = 1;
      let used = 0;
      for (const part of parts) {
        if (used > 0 && used + part > width) {
          lines++;
          used = 0;
        }
        // A word that is longer than a line is broken.
        lines += Math.floor(part / width);
        used += part % width;
      }
      this.tops[number + 1] = this.tops[number] + (this.narrow ? 14 : 12) + 18 * lines;
    }
  }

  x(lane) { return this.gutter + this.gap * (lane + 0.5); }

  /** Returns the y coordinate of a row's center. Fractional steps lie between rows. */
  y(step) {
    const number = Math.floor(step);
    const middle = n => n < 1 ? -15 : n > this.execution.count ? this.tops[this.execution.count + 1] + 15
      : (this.tops[n] + this.tops[n + 1]) / 2;
    return middle(number) + (step - number) * (middle(number + 1) - middle(number));
  }

  /** Returns the step at the given y coordinate. */
  #at(y) {
    let first = 1;
    let last = this.execution.count;
    while (first < last) {
      const middle = Math.ceil((first + last) / 2);
      if (this.tops[middle] <= y) { first = middle; } else { last = middle - 1; }
    }
    return first;
  }

  #drawNames(widest) {
    this.names.replaceChildren();
    this.names.setAttribute("width", this.right);
    // Names that are wider than their lane are rotated.
    const upwards = widest + 4 > this.gap;
    const height = upwards ? Math.min(widest, 240) + 16 : 28;
    this.names.setAttribute("height", height);
    this.execution.columns.forEach((lane, i) => {
      const x = upwards ? this.x(i) + 4 : this.x(i);
      const y = upwards ? height - 6 : 19;
      const text = svg("text", {x, y, "text-anchor": upwards ? "start" : "middle",
        ...(upwards ? {transform: `rotate(-90 ${x} ${y})`} : {}),
        class: "name" + (lane.client ? " client" : "")
          + (this.execution.violation?.nodes.includes(lane.name) ? " guilty" : "")},
      this.names);
      text.textContent = lane.name.length <= 30 ? lane.name : "…" + lane.name.slice(-29);
      svg("title", {}, text).textContent = lane.name;
    });
  }

  /** @param marks the relation of each step to the selection */
  show(step, message, marks) {
    this.step = step;
    this.message = message;
    this.marks = marks;
    this.draw();
  }

  /** Scrolls to a step. */
  reveal(step) {
    const [top, bottom] = [this.tops[step], this.tops[step + 1]];
    const height = this.scroll.clientHeight - this.names.clientHeight;
    if (top < this.scroll.scrollTop + 30) {
      this.scroll.scrollTop = top - 60;
    } else if (bottom + 30 > this.scroll.scrollTop + height) {
      this.scroll.scrollTop = bottom + 60 - height;
    }
  }

  draw() {
    if (this.scroll.clientWidth === 0) { return; }
    const top = this.scroll.scrollTop;
    const first = this.printing ? 1 : Math.max(1, this.#at(top) - 4);
    const last = this.printing ? this.execution.count
      : Math.min(this.execution.count, this.#at(top + this.scroll.clientHeight) + 4);
    this.#drawLines(first, last);
    this.#drawRows(first, last);
  }

  #drawLines(first, last) {
    const svgTop = this.tops[first];
    const height = Math.max(0, this.tops[last + 1] - svgTop);
    this.lines.style.top = svgTop + "px";
    this.lines.setAttribute("height", height);
    this.lines.setAttribute("viewBox", `0 ${svgTop} ${this.right} ${height}`);
    const layers = ["bands", "lives", "arrows", "dots"].map(name => svg("g", {class: name}));
    const [bands, lives, arrows, dots] = layers;
    this.#drawLives(first, last, lives);
    const seen = new Set();
    for (let block = Math.floor(first / BLOCK_STEPS); block <= Math.floor(last / BLOCK_STEPS); block++) {
      for (const message of this.blocks[block] || []) {
        if (!seen.has(message.id) && message.sent <= last && (message.ended || message.sent + 1) >= first) {
          seen.add(message.id);
          this.#drawMessage(message, arrows);
        }
      }
    }
    for (let number = first; number <= last; number++) {
      const step = this.execution.step(number);
      if (!step.omitted) { this.#drawStep(step, bands, dots); }
    }
    this.lines.replaceChildren(...layers);
  }

  #drawLives(first, last, layer) {
    const line = (lane, from, to, kind) => {
      const start = Math.max(from, first - 1);
      const end = Math.min(to, last + 1);
      if (start < end) {
        svg("line", {x1: this.x(lane), x2: this.x(lane), y1: this.y(start), y2: this.y(end),
          class: "life " + kind}, layer);
      }
    };
    this.execution.columns.forEach((lane, i) => {
      if (lane.client || lane.actor) {
        line(i, 0, this.execution.count + 1, lane.client ? "client" : "up");
        return;
      }
      const lives = this.execution.lives[i];
      line(i, 0, lives.length > 0 ? lives[0].from : this.execution.count + 1, "unborn");
      lives.forEach((life, k) => {
        line(i, life.from, lives[k + 1]?.from ?? this.execution.count + 1, life.up ? "up" : "down");
      });
    });
  }

  #relation(message) {
    if (this.message === message.id || message.fate === "delivered" && this.step === message.ended
        && this.message === null && this.execution.step(message.ended).message === message.id) {
      return "chosen";
    }
    const sent = this.marks[message.sent];
    const ended = message.fate === "delivered" ? this.marks[message.ended] : 0;
    if ((sent === 1 || sent === 3) && (ended === 1 || ended === 3)) { return "past"; }
    return (sent === 2 || sent === 3) && ended === 2 ? "future" : "beside";
  }

  #drawMessage(message, layer) {
    const from = this.execution.column(message.from, this.execution.step(message.sent));
    const to = this.execution.column(message.to, this.execution.step(message.ended));
    const x1 = this.x(from);
    const y1 = this.y(message.sent);
    let x2 = this.x(to);
    let y2 = this.y(message.ended || message.sent + 0.7);
    const arrived = message.fate === "delivered";
    const share = arrived ? 1 : message.ended ? 0.75 : 0.4;
    const group = svg("g", {class: `message ${message.fate} ${this.#relation(message)}`,
      "data-message": message.id}, layer);
    let path;
    if (from === to) {
      const out = x1 + Math.min(16, this.gap * 0.4);
      y2 = y1 + (y2 - y1) * share;
      path = `M${x1} ${y1} C${out} ${y1} ${out} ${y2} ${x1} ${y2}`;
    } else {
      x2 = x1 + (x2 - x1) * share;
      y2 = y1 + (y2 - y1) * share;
      path = `M${x1} ${y1} L${x2} ${y2}`;
    }
    svg("path", {d: path, class: "hit"}, group);
    svg("path", {d: path, class: "shaft"}, group);
    if (arrived) {
      const angle = from === to ? Math.PI : Math.atan2(y2 - y1, x2 - x1);
      this.#head(x2, y2, angle, group);
    } else if (message.ended) {
      svg("path", {d: `M${x2 - 4} ${y2 - 4} l8 8 m0 -8 l-8 8`, class: "lost-mark"}, group);
    }
  }

  #head(x, y, angle, group) {
    const at = (length, turn) => `${x + length * Math.cos(angle + turn)} ${y + length * Math.sin(angle + turn)}`;
    const tip = `${x - 5 * Math.cos(angle)} ${y - 5 * Math.sin(angle)}`;
    svg("path", {d: `M${tip} L${at(-13, 0.32)} L${at(-13, -0.32)} Z`, class: "head"}, group);
  }

  #drawStep(step, bands, dots) {
    const y = this.y(step.step);
    const kind = RELATIONS[this.marks[step.step]];
    if (step.cuts) {
      const bar = svg("rect", {x: 1, y: this.tops[step.step], width: 4, height: this.#height(step.step),
        class: "cut-bar"}, bands);
      svg("title", {}, bar).textContent = "cut: " + step.cuts.join(", ");
    }
    for (const answer of step.answers || []) {
      const from = this.x(this.execution.column(answer.from, step));
      const to = this.x(this.execution.lane(answer.client));
      const group = svg("g", {class: `message answer ${kind}`}, dots);
      svg("path", {d: `M${from} ${y} L${to} ${y}`, class: "shaft"}, group);
      this.#head(to + (from > to ? -4 : 4), y, from > to ? Math.PI : 0, group);
    }
    if (step.lane === null) {
      svg("line", {x1: this.gutter, x2: this.right, y1: y, y2: y,
        class: `band ${FAULTS.has(step.kind) ? "fault" : ""} ${kind}`}, bands);
      return;
    }
    const x = this.x(this.execution.column(step.lane, step));
    const broken = step.step === this.execution.violating;
    const wrong = this.execution.difference?.step === step.step;
    if (broken || wrong) {
      svg("circle", {cx: x, cy: y, r: 10, class: "ring " + (broken ? "broken" : "wrong")}, dots);
    }
    if (!step.quiet) { mark(step.kind, x, y, kind, dots); }
  }

  #drawRows(first, last) {
    const fragment = document.createDocumentFragment();
    for (let number = first; number <= last; number++) {
      if (this.#height(number) > 0) { fragment.append(this.#row(this.execution.step(number))); }
    }
    this.rows.replaceChildren(fragment);
    if ($("row-" + this.step)) {
      this.scroll.setAttribute("aria-activedescendant", "row-" + this.step);
    } else {
      this.scroll.removeAttribute("aria-activedescendant");
    }
  }

  #height(step) { return this.tops[step + 1] - this.tops[step]; }

  /** Returns the texts of a row. The inspector shows them in full. */
  #texts(step) {
    const number = step.step;
    const badges = [];
    if (this.execution.difference?.step === number) { badges.push(["badge wrong", "first wrong step"]); }
    if (number === this.execution.violating) {
      badges.push(["badge broken", this.execution.violation.stuckSince ? "last change" : "violation"]);
    }
    if (step.meanwhile) { badges.push(["badge", "during a preemption"]); }
    if (step.suspended) {
      badges.push(step.preemptedAt ? ["badge wrong", "preempted at " + step.preemptedAt] : ["badge", "waits"]);
    }
    if (step.again?.length > 0) { badges.push(["badge", "repeated"]); }
    const effects = this.narrow || step.line ? "" : this.execution.effect(step).join(", ");
    return {words: clipped(step.words, 300), badges, effects: clipped(effects, 150)};
  }

  #row(step) {
    const number = step.step;
    const relation = RELATIONS[this.marks[number]];
    const row = html("div", `row ${relation}`);
    row.id = "row-" + number;
    row.dataset.step = number;
    row.style.top = this.tops[number] + "px";
    row.style.height = this.#height(number) + "px";
    row.setAttribute("role", "option");
    row.setAttribute("aria-selected", number === this.step);
    row.setAttribute("aria-setsize", this.execution.count);
    row.setAttribute("aria-posinset", number);
    row.classList.toggle("selected", number === this.step);
    if (step.omitted) {
      const count = (this.execution.neighbor(number, 1) - number) || this.execution.count + 1 - number;
      html("span", "text omitted", counted(count, "step", "steps") + " omitted", row);
    }
    if (step.quiet || step.omitted) { return row; }
    const label = html("span", "number", step.time ? `${number}\n${step.time}` : number, row);
    label.style.width = this.gutter - 14 + "px";
    html("span", "sign", {past: "↑", future: "↓", chosen: number === this.step ? "" : "↑"}[relation] || "", label);
    const text = html("span", "text", null, row);
    text.style.left = this.right + 6 + "px";
    const texts = this.#texts(step);
    html("span", "words" + (FAULTS.has(step.kind) ? " fault" : ""), texts.words, text);
    texts.badges.forEach(([kind, label]) => html("span", kind, label, text));
    if (texts.effects !== "") { html("span", "effects", texts.effects, text); }
    return row;
  }
}

/** Draws the symbol for a kind of step. */
function mark(kind, x, y, relation, layer) {
  const group = svg("g", {class: `dot ${relation} ${FAULTS.has(kind) ? "fault" : ""}`}, layer);
  switch (kind) {
    case "fire":
      svg("circle", {cx: x, cy: y, r: 6, class: "open"}, group);
      svg("path", {d: `M${x} ${y - 4} V${y} H${x + 3}`, class: "stroke"}, group);
      break;
    case "boot":
    case "add":
    case "recover":
      svg("path", {d: `M${x - 6} ${y - 5} H${x + 6} L${x} ${y + 5} Z`, class: "open"}, group);
      break;
    case "crash":
      svg("path", {d: `M${x - 6} ${y - 6} l12 12 m0 -12 l-12 12`, class: "stroke bold"}, group);
      break;
    case "throw":
    case "storage-error":
    case "skew":
    case "drift":
      svg("path", {d: `M${x} ${y - 7} L${x + 7} ${y + 6} H${x - 7} Z`, class: "open"}, group);
      svg("path", {d: `M${x} ${y - 2} v4 m0 2 v0.5`, class: "stroke"}, group);
      break;
    case "command":
      svg("path", {d: `M${x - 4} ${y - 5} V${y + 5} L${x + 6} ${y} Z`, class: "full"}, group);
      break;
    case "run":
      svg("rect", {x: x - 4, y: y - 4, width: 8, height: 8, class: "full"}, group);
      break;
    default:
      svg("circle", {cx: x, cy: y, r: 4.5, class: "full"}, group);
  }
}
