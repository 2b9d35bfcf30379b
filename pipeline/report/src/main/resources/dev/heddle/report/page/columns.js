// The explained steps of two overlapping requests, with a column for each. It takes the place of a SequenceDiagram.

class TwoColumns {
  constructor(execution, side, onSelect) {
    this.lines = execution.explanation[side];
    this.columns = execution.explanation.columns;
    const root = $("sequence");
    root.replaceChildren();
    root.style.setProperty("--rows", this.lines.length / 2);
    root.classList.remove("timed");
    if (this.columns.setup) { html("p", "setup", this.columns.setup, root); }
    const heads = html("div", "heads pair", null, root);
    html("b", "first", this.columns.first, heads);
    html("b", "second", this.columns.second, heads);
    const body = html("div", "told", null, root);
    this.rows = new Map(this.lines.map(line => [line, this.#row(line, body)]));
    this.rows.forEach((row, line) => row.addEventListener("click", () => onSelect(line)));
  }

  /** Returns true for the last step before the second request begins, whose result may go out of date. */
  isDecisive(line) {
    return line === this.lines.findLast(each => each.step < this.columns.stepsOfSecond[0]);
  }

  select(line) {
    highlight(this.rows, line);
  }

  draw() {}

  #row(line, body) {
    const row = html("button", `line pair is-${line.link.mark.toLowerCase()}`, null, body);
    row.type = "button";
    row.dataset.step = line.step;
    html("span", "step", line.step + " ", row);
    const column = this.columns.stepsOfSecond.includes(line.step) ? "second" : "first";
    html("span", "where", line.margin, html("span", "sentence " + column, line.text + " ", row));
    return row;
  }
}
