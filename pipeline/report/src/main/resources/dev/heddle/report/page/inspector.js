// Details of the selected step, and the state of every node after it.

/** The level of the logged stack of a deadlocked thread. */
const STACK = "STACK";

class Inspector {
  constructor(execution, listener) {
    this.execution = execution;
    this.listener = listener;
    this.panel = document.getElementById("inspector");
  }

  show(number, messageId) {
    const step = this.execution.step(number);
    const parts = document.createDocumentFragment();
    const title = html("h2", null, null, parts);
    const time = step.time ? `, at ${step.time}` : "";
    html("span", "overline", `Step ${number} of ${this.execution.count}${time}`, title);
    html("span", null, step.words, title);
    if (this.execution.difference?.step === number) {
      parts.append(this.#difference(this.execution.difference, step));
    }
    const violation = this.execution.violation;
    if (violation && (number === this.execution.count || number === this.execution.violating)) {
      parts.append(this.#violation(violation, number));
    }
    const message = messageId === null ? this.execution.delivery(step) : this.execution.messages[messageId];
    if (message && !(message.kind === "task" && message.text === "resume")) {
      parts.append(this.#message(message, number));
    }
    const effects = this.#effects(step);
    if (effects.childElementCount > 1) { parts.append(effects); }
    parts.append(this.#states(number));
    this.panel.replaceChildren(parts);
  }

  #link(number, parent, text) {
    const link = html("button", "link", text ?? number, parent);
    link.type = "button";
    link.addEventListener("click", () => this.listener.select(number));
    return link;
  }

  #difference(difference, step) {
    const card = html("section", "card wrong");
    html("h3", null, "It first goes wrong here", card);
    const lines = html("dl", "pair", null, card);
    html("dt", null, `With ${difference.defect}`, lines);
    html("dd", null, difference.with, lines);
    html("dt", null, "Without it", lines);
    html("dd", null, difference.without, lines);
    if (step.lane === null || difference.right.length === 0) { return card; }
    const lane = this.execution.indexes.get(step.lane);
    const before = new Map(this.execution.state(lane, step.step - 1).map(f => [f.field, f.value]));
    const after = this.execution.state(lane, step.step);
    const right = new Map(difference.right.map(f => [f.field, f.value]));
    const told = after.filter(({field, value}) => value !== right.get(field) || value !== before.get(field));
    // If only the sent messages differ, the two lines above are enough.
    if (told.length === 0) { return card; }
    const wrap = html("div", "wide", null, card);
    const table = html("table", null, null, wrap);
    html("caption", null, `${step.lane}, before and after this step`, table);
    const head = html("tr", null, null, html("thead", null, null, table));
    ["", "before", `with ${difference.defect}`, "without it"].forEach(text => {
      html("th", null, text, head).scope = "col";
    });
    const body = html("tbody", null, null, table);
    for (const {field, value} of told) {
      const other = right.get(field);
      const row = html("tr", value === other ? "" : "differs", null, body);
      html("th", null, field, row).scope = "row";
      [before.get(field), value, other].forEach(text => html("td", null, text ?? "", row));
    }
    return card;
  }

  #violation(violation, number) {
    const card = html("section", "card broken");
    const stuck = number === violation.stuckSince && number !== this.execution.count;
    html("h3", null, stuck ? `Nothing after this step changes ${violation.nodes.join(", ") || "any node"}`
      : violation.stuckSince ? `${violation.invariant} did not become true in time`
        : `${violation.invariant} is violated here`, card);
    html("p", null, violation.detail, card);
    for (const line of this.execution.step(number).log || []) {
      if (line.level === STACK) {
        const frames = line.text.split(" < ").filter(frame => frame !== "").map(frame => "\n  at " + frame);
        html("pre", "contents", `${line.source} waits${frames.join("")}`, card).tabIndex = 0;
      }
    }
    return card;
  }

  #message(message, number) {
    const card = html("section", "card");
    const title = {message: "The message", timer: "The timer", task: "The task"}[message.kind];
    html("h3", null, message.kind === "message" ? `${title} ${message.from} → ${message.to}`
      : `${title} of ${message.to}`, card);
    html("pre", "contents", message.text, card).tabIndex = 0;
    const line = html("p", null, message.kind === "message" ? "Sent at step " : "Set at step ", card);
    this.#link(message.sent, line);
    line.append("; " + this.execution.fate(message));
    if (message.ended) { this.#link(message.ended, line); }
    line.append(".");
    const again = message.ended === number ? this.execution.step(number).again || [] : [];
    if (again.length > 0) {
      const note = html("p", "again", `${message.to} got the same message from ${message.from} before, at step `, card);
      again.slice(-5).forEach((earlier, i) => {
        if (i > 0) { note.append(", "); }
        this.#link(earlier, note);
      });
      note.append(".");
    }
    return card;
  }

  #effects(step) {
    const card = html("section", "card");
    html("h3", null, "Effects", card);
    const changes = (step.changes || []).filter(change => change.before !== null);
    if (changes.length > 0) {
      const list = html("ul", "changes", null, card);
      changes.forEach(change => {
        const item = html("li", null, null, list);
        html("span", "field", change.field, item);
        html("del", null, clipped(change.before, 300), item);
        item.append(" → ");
        html("ins", null, clipped(change.after ?? "gone", 300), item);
      });
    }
    if (step.suspended) {
      html("p", null, step.preemptedAt ? `The code is preempted at ${step.preemptedAt}, and other threads run.`
        : "The code waits.", card);
    }
    const sent = (step.sent || []).map(id => this.execution.messages[id]);
    if (sent.length > 0) {
      const list = html("ul", "sent", null, card);
      sent.slice(0, 50).forEach(message => this.#sent(message, list));
      if (sent.length > 50) { html("li", null, `and ${sent.length - 50} more`, list); }
    }
    (step.answers || []).forEach(answer =>
      html("p", null, `${answer.from} replies to ${answer.client}: ${clipped(answer.text, 300)}`, card));
    const log = (step.log || []).filter(line => line.level !== STACK);
    if (log.length > 0) {
      html("pre", "contents log", log.map(line => `${line.source} ${line.level} ${line.text}`).join("\n"), card);
    }
    if (step.uncaught) { html("pre", "contents fault", step.uncaught, card); }
    if (step.cuts) { html("p", "fault", "Cut: " + step.cuts.join(", "), card); }
    if (step.byRule && !this.execution.timed) {
      html("p", "quiet",
        "This step is part of the recovery phase: faults have stopped, and everything is delivered in order.", card);
    }
    return card;
  }

  #sent(message, list) {
    const item = html("li", null, null, list);
    const what = message.kind === "message" ? `sends ${kindOf(message.text)} to ${message.to}`
      : message.kind === "timer" ? `sets the timer ${kindOf(message.text)}`
        : message.text === "resume" ? `schedules the next step of ${this.execution.actors.get(message.to)}`
          : `submits the task ${clipped(message.text, 80)} of ${message.to}`;
    const link = html("button", "link", what, item);
    link.type = "button";
    link.addEventListener("click", () => this.listener.pick(message));
    item.append(", which " + this.execution.fate(message));
    if (message.ended) { this.#link(message.ended, item); }
  }

  #states(number) {
    const section = html("section", "states");
    html("h3", null, `Nodes after step ${number}`, section);
    if (number >= this.execution.firstOmittedChange) {
      html("p", "quiet", "These values may be out of date, because earlier changes are omitted.", section);
    }
    const grid = html("div", "nodes", null, section);
    const acted = this.execution.step(number).lane;
    this.execution.lanes.forEach((lane, i) => {
      if (!lane.client) { grid.append(this.#node(lane.name, i, number, lane.name === acted)); }
    });
    return section;
  }

  #node(name, lane, number, acted) {
    const up = this.execution.up(lane, number);
    const guilty = number === this.execution.count && this.execution.violation?.nodes.includes(name);
    const card = html("section", `node ${acted ? "acted" : ""} ${up === true ? "" : "out"} ${guilty ? "guilty" : ""}`);
    const title = html("h4", null, name, card);
    if (up !== true) { html("span", "quiet", up === null ? "not started" : "down", title); }
    if (guilty) { html("span", "badge broken", this.execution.violation.invariant, title); }
    const list = html("dl", null, null, card);
    for (const {field, value, since, before} of this.execution.state(lane, number)) {
      const changed = since === number && before !== null;
      const item = html("div", changed ? "changed" : "", null, list);
      html("dt", null, field, item);
      const shown = html("dd", null, null, item);
      if (changed) {
        html("del", null, clipped(before, 120), shown);
        shown.append(" → ");
        html("ins", null, clipped(value, 400), shown);
      } else {
        shown.textContent = clipped(value, 400);
      }
      this.#link(since, item).title = `set at step ${since}`;
    }
    return card;
  }
}
