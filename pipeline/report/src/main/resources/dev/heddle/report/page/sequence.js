// The sequence diagram of the explained steps: a column for each participant, and a row for each step.

/** The number of columns up to which an actor without an explained step gets one. Nodes and clients always do. */
const MAX_COLUMNS = 7;
/** The column width below which names are rotated and arrows have no labels. */
const NARROW_COLUMN_PIXELS = 44;
/** The distances from a lifeline at which arrows run down, innermost first. They avoid the arrowheads. */
const TRACK_PIXELS = [6, 18, 23, 28];

/** Highlights the row of a line and scrolls to it. Only that row, or else the first, is a tab stop. */
function highlight(rows, line) {
  const [first] = rows.keys();
  rows.forEach((row, own) => {
    row.setAttribute("aria-current", own === line);
    row.tabIndex = own === (line ?? first) ? 0 : -1;
  });
  rows.get(line)?.scrollIntoView({block: "nearest"});
}

class SequenceDiagram {
  /** @param side "failing" or "passing" */
  constructor(execution, side, onSelect) {
    this.execution = execution;
    this.failing = side === "failing";
    this.lines = execution.explanation[side];
    this.columns = this.#participants();
    this.arrows = this.lines.flatMap(line => this.#arrows(line));
    this.#assignTracks();
    this.textWidth = ruler("11px");
    this.root = $("sequence");
    this.root.replaceChildren();
    this.root.style.setProperty("--columns", Math.max(1, this.columns.length));
    this.root.style.setProperty("--rows", this.lines.length);
    this.root.classList.toggle("timed", this.lines.some(line => parseFloat(line.time) > 0));
    this.#heads();
    this.body = html("div", "told", null, this.root);
    this.rows = new Map(this.lines.map((line, i) => [line, this.#row(line, this.lines[i - 1])]));
    this.rows.forEach((row, line) => row.addEventListener("click", () => onSelect(line)));
    this.drawing = svg("svg", {"aria-hidden": true}, this.body);
    this.#outcome();
  }

  isDecisive(line) {
    return this.failing ? line.step === this.execution.explanation.decisive
      : line === this.lines.find(each => each.link.mark === "DIVERGENCE");
  }

  select(line) {
    this.selected = line;
    highlight(this.rows, line);
    this.draw();
  }

  /** Returns the node or client that begins the path in a name, or an empty string. Tests have no nodes. */
  #nodeOf(name) {
    if (this.execution.test !== null) { return ""; }
    return name.split("/")[0].split(" ").findLast(word => this.execution.indexes.has(word)) ?? "";
  }

  /** Returns the names of the columns, grouped by node, in an order that is the same for both executions. */
  #participants() {
    const names = new Set(this.lines.map(line => line.actor).filter(Boolean));
    for (const {from, to} of this.lines.flatMap(line => this.#messages(line))) {
      [from, to].forEach(name => (names.size < MAX_COLUMNS || name === this.#nodeOf(name)) && names.add(name));
    }
    const order = [...this.execution.told.map(line => line.actor), ...names];
    const lane = name => this.execution.indexes.get(this.#nodeOf(name)) ?? this.execution.lanes.length;
    const rank = name => name === this.#nodeOf(name) ? -1 : order.indexOf(name);
    return [...names].sort((a, b) => lane(a) - lane(b) || rank(a) - rank(b));
  }

  /**
   * Returns the messages of a row: the one that its step handles, a reply to a client, and one that it sends in vain.
   * Replies and losses come from the record, which only the failing execution has.
   */
  #messages({step: number, actor, link}) {
    const {execution} = this;
    const step = this.failing ? execution.step(number) : {};
    const lost = (message, from) =>
      ({kind: "lost", from, to: execution.actors.get(message.to), label: kindOf(message.text)});
    const handled = execution.delivery(step);
    const undelivered = step.sent?.map(id => execution.messages[id]).find(message => !message.internal
      && (message.fate === "lost" || message.fate === "dropped" && !execution.step(message.ended).line?.told));
    const reply = step.answers?.[0];
    return [
      handled?.fate === "dropped" && handled.ended === number
        ? {...lost(handled, link.sender || execution.actors.get(handled.from)), handled: true}
        : {kind: "direct", from: link.sender, to: actor, label: link.label, handled: true},
      reply && {kind: "reply", from: actor, to: reply.client, label: kindOf(reply.text)},
      undelivered && lost(undelivered, actor)
    ].filter(message => message?.from && message.to && message.from !== message.to);
  }

  /** Returns the arrows of a row. If no message leads to the step, an arrow from its cause does. */
  #arrows(line) {
    const cause = this.lines.find(each => each.step === line.link.cause);
    const arrows = this.#messages(line).filter(({from, to}) => [from, to].every(name => this.columns.includes(name)));
    if (!arrows[0]?.handled && cause?.actor && line.actor && cause.actor !== line.actor) {
      arrows.unshift({kind: "indirect", from: cause.actor, to: line.actor, label: "", handled: true});
    }
    return arrows.map(arrow => ({...arrow, line, start: arrow.handled && cause?.actor === arrow.from ? cause : line,
      direction: Math.sign(this.columns.indexOf(arrow.to) - this.columns.indexOf(arrow.from))}));
  }

  /** Moves each arrow outside of those that leave the same lifeline while it is in flight. */
  #assignTracks() {
    for (const arrow of this.arrows.toSorted((a, b) => b.start.step - a.start.step)) {
      const inner = this.arrows.filter(other => other.from === arrow.from && other.direction === arrow.direction
        && arrow.start.step < other.start.step && other.start.step < arrow.line.step);
      arrow.track = Math.max(0, ...inner.map(other => other.track + 1));
    }
  }

  #heads() {
    const heads = html("div", "heads", null, this.root);
    html("span", "step", "Step", heads);
    this.names = html("div", "participants", null, heads);
    for (const node of new Set(this.columns.map(name => this.#nodeOf(name)))) {
      const members = this.columns.filter(name => this.#nodeOf(name) === node);
      const group = html("div", node ? "group process" : "group", null, this.names);
      group.style.gridColumn = "span " + members.length;
      group.classList.toggle("guilty", this.#violates(node));
      if (node) { html("b", null, node, group); }
      for (const name of members) {
        const label = html("span", "participant", null, group);
        label.title = name;
        label.hidden = name === node && members.length === 1;
        const short = name === node ? "(node)" : node ? name.replace(node + "/", "") : name;
        short.split(/(?<=\/)|(?<=[a-z])(?=[A-Z])/).forEach(part => label.append(part, html("wbr")));
      }
    }
    const key = html("div", "key", null, heads);
    const kinds = new Set(this.arrows.map(arrow => arrow.kind));
    Object.entries({direct: "message", indirect: "leads to", lost: "lost"}).filter(([kind]) => kinds.has(kind))
      .forEach(([kind, meaning]) => {
        const item = html("span", null, null, key);
        drawArrow(kind, "M0 6", {x: 22, y: 6, direction: 1}, svg("svg", {width: 30, height: 12}, item));
        item.append(meaning);
      });
    html("span", "keys", null, key).append(html("kbd", null, "↑"), html("kbd", null, "↓"), "steps");
  }

  #violates(node) { return this.failing && Boolean(this.execution.violation?.nodes.includes(node)); }

  #row(line, previous) {
    const row = html("button", `line is-${line.link.mark.toLowerCase()}`, null, this.body);
    row.type = "button";
    row.dataset.step = line.step;
    row.classList.toggle("decisive", this.isDecisive(line));
    this.#omission(line.step - 1 - (previous?.step ?? 0), row);
    html("time", null, line.time, html("span", "step", line.step + " ", row));
    const sentence = html("span", "sentence", null, row);
    if (line.link.mark === "FAULT") { html("span", "tag", "fault", sentence); }
    if (this.isDecisive(line)) { html("span", "tag", this.failing ? "decisive" : "differs", sentence); }
    sentence.append(line.text + " ");
    html("span", "where", line.margin, sentence);
    return row;
  }

  #omission(count, row) {
    if (count > 0) { html("span", "gap", "+" + counted(count, "step", "steps"), row).title = "not shown here"; }
  }

  #outcome() {
    const {violation, count, test} = this.execution;
    const row = html("div", "outcome", null, this.root);
    if (this.failing && test === null) { this.#omission(count - this.lines.at(-1).step, row); }
    html("b", "step", this.failing ? "Violation" : "Passes", row);
    const signs = html("div", "participants", null, row);
    for (const node of new Set(this.columns.map(name => this.#nodeOf(name)))) {
      const sign = this.#violates(node) ? html("span", "violator", "✕ " + node, signs) : html("span", null, "", signs);
      sign.style.gridColumn = "span " + this.columns.filter(name => this.#nodeOf(name) === node).length;
    }
    html("b", "sentence", this.failing ? clipped(violation?.detail ?? "", 200) : "The violation does not occur.", row);
  }

  #x(name) { return this.names.offsetLeft + this.width * (this.columns.indexOf(name) + 0.5); }

  #y(line) { return this.rows.get(line).offsetTop + Math.round(this.rows.get(line).offsetHeight / 2); }

  /** Draws the lifelines, arrows and symbols over the rows as they are laid out now. */
  draw() {
    this.width = this.names.offsetWidth / this.columns.length;
    this.root.classList.toggle("crowded", this.width < NARROW_COLUMN_PIXELS);
    this.root.style.scrollPaddingBlock = `${this.names.offsetHeight + 24}px ${this.root.lastChild.offsetHeight + 8}px`;
    const [lives, arrows, labels, symbols] = [0, 1, 2, 3].map(() => svg("g", {}));
    this.columns.forEach(name => svg("line", {x1: this.#x(name), x2: this.#x(name), y2: "100%", class: "life"}, lives));
    for (const line of this.lines) {
      const own = this.arrows.filter(arrow => arrow.line === line);
      const side = arrow => arrow.handled ? -arrow.direction : arrow.direction;
      own.forEach((arrow, i) =>
        this.#arrow(arrow, own.slice(0, i).filter(other => side(other) === side(arrow)).length, arrows, labels));
      this.#preemption(line, lives);
      if (line.actor || own.length === 0) { this.#symbol(line, symbols); }
    }
    this.drawing.replaceChildren(lives, arrows, labels, symbols);
  }

  /** Draws an arrow down from the step that caused it, and across in its own row. Higher levels pass below others. */
  #arrow({kind, from, to, label, start, line, direction, track}, level, layer, labels) {
    const y = this.#y(line) + 9 * level;
    const margin = kind === "lost" ? this.width / 4 : kind === "reply" ? 1 : line.link.mark === "PLAIN" ? 7 : 10;
    const x = this.#x(to) - direction * margin;
    let left = this.#x(from);
    let path = `M${left} ${this.#y(start)} V${y}`;
    if (start !== line) {
      const offset = direction * Math.min(TRACK_PIXELS[track] ?? TRACK_PIXELS.at(-1), this.width / 3);
      path = `M${left} ${this.#y(start)} c0 12 ${offset} 6 ${offset} 20 V${y - 7} q0 7 ${7 * direction} 7`;
      left += offset;
    }
    const group = drawArrow(kind, path, {x, y, direction}, layer);
    group.classList.toggle("current", line === this.selected);
    svg("title", {}, group).textContent = `${from} → ${to} ${label}`.trim();
    if (level === 0) {
      const room = Math.max(Math.abs(x - left) - 8, 84);
      svg("text", {x: (left + x) / 2, y: y - 6}, labels).textContent =
        clipped(label, Math.floor(label.length * room / (this.textWidth(label) || 1)));
    }
  }

  /** Marks the stretch of a lifeline from a preemption to the step that resumes the code, if both are shown. */
  #preemption(line, layer) {
    const {execution} = this;
    const handled = execution.delivery(execution.step(line.step));
    const before = this.lines.find(each => handled?.kind === "task" && each.step === handled.sent);
    if (this.failing && before?.actor === line.actor && execution.step(before.step).preemptedAt) {
      const [x, y, height] = [this.#x(line.actor), this.#y(before), this.#y(line) - this.#y(before)];
      svg("rect", {x: x - 4, y, width: 8, height, class: "preempted"}, layer);
      svg("text", {x: x + 36, y: y + 20}, layer).textContent = "preempted";
    }
  }

  /** Draws a step on its lifeline, or a step of the network across all lifelines. */
  #symbol(line, layer) {
    const {offsetLeft, offsetWidth} = this.names;
    const x = line.actor ? this.#x(line.actor) : offsetLeft + offsetWidth / 2;
    const group = svg("g", {class: `symbol is-${line.link.mark.toLowerCase()}`,
      transform: `translate(${x} ${this.#y(line)})`}, layer);
    group.classList.toggle("decisive", this.isDecisive(line));
    if (!line.actor) {
      svg("line", {x1: 8 - offsetWidth / 2, x2: offsetWidth / 2 - 8}, group);
      return;
    }
    const icon = {FAULT: "M1.5 -6 L-4 1 H-.5 L-1.5 6 L4 -1 H.5 Z", ABSENCE: "M-5.5 5.5 L5.5 -5.5"}[line.link.mark];
    svg("circle", {r: icon ? 8 : 4.5}, group);
    if (icon) { svg("path", {d: icon}, group); }
  }
}

/** Continues a path horizontally to a point, and ends it with a head, or with a cross if the message is lost. */
function drawArrow(kind, path, {x, y, direction}, layer) {
  const group = svg("g", {class: "arrow " + kind}, layer);
  svg("path", {d: `${path} H${x - direction * 3}`, class: "stem"}, group);
  svg("path", {d: kind === "lost" ? `M${x - 4} ${y - 4} l8 8 m0 -8 l-8 8` : `M${x} ${y} l${-6 * direction} -3 v6 Z`},
    group);
  return group;
}
