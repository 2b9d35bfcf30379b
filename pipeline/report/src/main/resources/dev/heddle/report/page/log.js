// The system's own log, with a column for each node. It takes the place of a SequenceDiagram.

const LOG_LEVELS = ["DEBUG", "INFO", "WARN", "ERROR"];
/** The number of rows that the browser lays out at once, and only when they are scrolled into view. */
const ROWS_PER_BLOCK = 100;

class LogColumns {
  constructor(execution) {
    const {log} = execution.explanation;
    this.entries = log.entries.map(([step, time, node, level, isNew, text, location]) =>
      ({step, time, node, level, isNew, text, location}));
    this.nodes = [...new Set(this.entries.map(entry => entry.node))].filter(node => node !== "").sort();
    const root = $("sequence");
    root.replaceChildren();
    this.head = html("div", "log-head", null, root);
    this.#controls(html("div", "log-controls", null, this.head));
    log.remarks.forEach(remark => html("p", "quiet", remark, this.head));
    this.names = html("div", "log-row log-names", null, this.head);
    this.body = html("div", "log-body", null, root);
    this.body.addEventListener("click", event => event.target.closest(".log-line")?.classList.toggle("open"));
    this.#fill();
  }

  select() {}

  draw() {}

  #controls(bar) {
    const add = (name, type, text) => {
      const label = html("label", null, null, bar);
      const input = html(name, null, null, label);
      if (type) { input.type = type; }
      input.addEventListener("input", () => this.#fill());
      label[type === "checkbox" ? "append" : "prepend"](text);
      return input;
    };
    this.filter = add("input", "search", "Filter ");
    this.level = add("select", null, "From level ");
    LOG_LEVELS.forEach(level => html("option", null, level, this.level));
    this.onlyNew = add("input", "checkbox", " only lines that the passing execution lacks (marked)");
    this.onlyNew.parentElement.hidden = !this.entries.some(entry => entry.isNew);
    this.shownNodes = new Map(this.nodes.map(node => [node, add("input", "checkbox", " " + node)]));
    this.shownNodes.forEach(box => { box.checked = true; });
    this.count = html("output", null, null, bar);
  }

  /** Returns true for a fault, and for a line that passes all controls. Printed text counts as INFO. */
  #admits(entry, words) {
    if (entry.level === "FAULT") { return true; }
    const level = LOG_LEVELS.includes(entry.level) ? entry.level : "INFO";
    const text = `${entry.text} ${entry.location}`.toLowerCase();
    return this.shownNodes.get(entry.node).checked && LOG_LEVELS.indexOf(level) >= this.level.selectedIndex
      && (entry.isNew || !this.onlyNew.checked) && words.every(word => text.includes(word));
  }

  #fill() {
    const nodes = this.nodes.filter(node => this.shownNodes.get(node).checked);
    const words = this.filter.value.toLowerCase().split(" ");
    const entries = this.entries.filter(entry => this.#admits(entry, words));
    $("sequence").style.setProperty("--nodes", Math.max(1, nodes.length));
    this.names.replaceChildren(html("span"), ...nodes.map(node => html("b", null, node)));
    this.count.textContent = counted(entries.filter(entry => entry.level !== "FAULT").length, "line", "lines");
    this.body.replaceChildren();
    let block = null;
    this.#rowsOf(entries).forEach((row, i) => {
      block = i % ROWS_PER_BLOCK === 0 ? html("div", "log-block", null, this.body) : block;
      this.#row(row, nodes, block);
    });
  }

  /** Groups the lines of one millisecond, with at most one line for each node. */
  #rowsOf(entries) {
    const rows = [];
    for (const entry of entries) {
      const last = rows.at(-1);
      const fits = last !== undefined && entry.time !== "" && entry.level !== "FAULT"
        && last.every(other => other.time === entry.time && other.node !== entry.node && other.level !== "FAULT");
      if (fits) { last.push(entry); } else { rows.push([entry]); }
    }
    return rows;
  }

  #row(entries, nodes, block) {
    const [first] = entries;
    const row = html("div", first.level === "FAULT" ? "log-row log-fault" : "log-row", null, block);
    html("time", null, first.time || `step ${first.step}`, row);
    if (first.level === "FAULT") {
      html("b", null, first.text, row);
      return;
    }
    for (const entry of entries) {
      const line = html("div", `log-line level-${entry.level}${entry.isNew ? " is-new" : ""}`, null, row);
      line.style.gridColumn = nodes.indexOf(entry.node) + 2;
      line.title = `step ${entry.step}, ${entry.level}`;
      html("span", null, entry.text, line);
      if (entry.location) { html("i", null, entry.location, line); }
    }
  }
}
