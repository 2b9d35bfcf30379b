// The explanation: the failing and the passing execution side by side, and the source of the selected step.

const SIGNS = {same: "", moved: "↕", differs: "≠"};

/** Pairs the lines of two executions in order, for the greatest sum of likeness. A line without a partner gets null. */
function aligned(failing, passing, likeness) {
  const best = Array.from({length: failing.length + 1}, () => new Array(passing.length + 1).fill(0));
  const paired = (i, k) => likeness(failing[i], passing[k]) + best[i + 1][k + 1];
  for (let i = failing.length - 1; i >= 0; i--) {
    for (let k = passing.length - 1; k >= 0; k--) {
      best[i][k] = Math.max(paired(i, k), best[i + 1][k], best[i][k + 1]);
    }
  }
  const rows = [];
  for (let i = 0, k = 0; failing[i] || passing[k];) {
    if (failing[i] && passing[k] && best[i][k] === paired(i, k)) {
      rows.push([failing[i++], passing[k++]]);
    } else if (failing[i] && best[i][k] === best[i + 1][k]) {
      rows.push([failing[i++], null]);
    } else {
      rows.push([null, passing[k++]]);
    }
  }
  return rows;
}

/** Compares two executions as a diff does. Returns rows [failing, passing], and the lines that have only moved. */
function compared(failing, passing) {
  const exact = aligned(failing, passing, (a, b) => a.text === b.text ? 1 : -1);
  const moved = new Set();
  for (const [line] of exact.filter(([, right]) => right === null)) {
    const twin = exact.find(([left, right]) => left === null && right.text === line.text && !moved.has(right));
    if (twin) { moved.add(line).add(twin[1]); }
  }
  // Between the equal lines, different lines share a row, preferably those of one actor.
  const likeness = (a, b) => moved.has(a) || moved.has(b) ? -1 : a.text === b.text ? 100 : a.actor === b.actor ? 3 : 1;
  return {rows: aligned(failing, passing, likeness), moved};
}

class ExplanationView {
  constructor(execution, listener) {
    this.execution = execution;
    this.listener = listener;
    this.buttons = new Map();
    const {told, explanation: {passing, ending}} = execution;
    this.actors = [...new Set([...told, ...passing].map(line => line.actor))];
    $("explanation").hidden = told.length + ending.length === 0;
    $("explanation").classList.toggle("with-source", [...execution.sources.values()].some(lines => lines.length > 0));
    $("sides").hidden = told.length === 0;
    $("code").hidden = execution.sources.size === 0;
    $("ending").replaceChildren(...ending.map(sentence => html("p", null, sentence)));
    $("sides").replaceChildren();
    $("sides").style.setProperty("--lanes", this.actors.length);
    $("sides").classList.toggle("compared", passing.length > 0);
    this.head = html("div", "pairing heads", null, $("sides"));
    this.#heading("failing", "Failing execution");
    if (passing.length > 0) { this.#heading("passing", "Nearest passing execution"); }
    const {rows, moved} = compared(told, passing);
    for (const [left, right] of rows) {
      const row = html("div", "pairing", null, $("sides"));
      const same = passing.length === 0 || left?.text === right?.text;
      const relation = line => same ? "same" : moved.has(line) ? "moved" : "differs";
      row.append(this.#line(left, "failing", relation(left)));
      if (passing.length > 0) { row.append(this.#line(right, "passing", relation(right))); }
    }
  }

  /** Writes each actor's name on a line of its own, starting at its lane, so that long names fit. */
  #heading(side, title) {
    const cell = html("div", side, null, this.head);
    const heading = html("h3", null, title, cell);
    if (side === "passing") { html("span", "quiet", `${SIGNS.differs} differs, ${SIGNS.moved} moved`, heading); }
    this.actors.forEach((actor, lane) =>
      html("div", "actor", actor || "the network", cell).style.setProperty("--lane", lane));
  }

  #line(line, side, relation) {
    if (line === null) { return html("div", "gap"); }
    const button = html("button", `line ${side} ${relation}`);
    button.type = "button";
    button.dataset.step = line.step;
    button.style.setProperty("--lane", this.actors.indexOf(line.actor));
    button.setAttribute("aria-label",
      `${side} step ${line.step}${relation === "same" ? "" : ", " + relation}: ${line.text}`);
    html("span", "step", `${line.step} ${SIGNS[relation]}`, button);
    const repeated = side === "passing" && relation === "same";
    const sentence = html("span", null, (repeated ? "the same" : line.text) + " ", button);
    html("span", "where", `${line.time} ${repeated ? "" : line.location}`, sentence);
    button.addEventListener("click", () => side === "failing" ? this.listener.select(line.step)
      : this.#select(line, `Step ${line.step} of the passing execution`));
    button.addEventListener("keydown", event => this.#walk(event, side));
    this.buttons.set(line, button);
    return button;
  }

  /** Moves along the lines of one side with the arrow keys. */
  #walk(event, side) {
    const direction = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (direction) {
      event.preventDefault();
      event.stopPropagation();
      const buttons = [...this.buttons.values()]
        .filter(button => button.matches("." + side) && button.checkVisibility());
      const next = buttons[buttons.indexOf(event.target) + direction];
      next?.focus();
      next?.click();
    }
  }

  /** Shows a step of the failing execution, which the explanation need not tell. */
  show(number) { this.#select(this.execution.step(number).line, `Step ${number}`); }

  #select(line, title) {
    this.buttons.forEach((button, own) => button.setAttribute("aria-current", own === line));
    this.#source(line?.location ?? "", title);
  }

  #source(place, title) {
    const [file, number] = place.split(":");
    const lines = this.execution.sources.get(file) ?? [];
    $("code").replaceChildren(html("h3", null, place === "" ? title : `${title}: ${place}`));
    if (lines[number - 1] === undefined) {
      html("p", "quiet", place === "" ? "No application source line is known for this step."
        : `The source of ${place} was not found.`, $("code"));
      return;
    }
    const listing = html("pre", "source", null, $("code"));
    listing.tabIndex = 0;
    lines.forEach((text, i) =>
      html(i === number - 1 ? "mark" : "span", null, text, listing).prepend(html("i", null, i + 1)));
    listing.scrollTop = listing.querySelector("mark").offsetTop - listing.clientHeight / 2;
  }
}
