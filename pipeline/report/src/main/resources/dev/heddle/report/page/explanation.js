// The explanation: the sequence diagram of the failing or the passing execution, the conclusion, and the source.

class ExplanationView {
  constructor(execution, listener) {
    this.execution = execution;
    this.listener = listener;
  }

  /** Shows the view of a tab. An explanation without steps has no tab, so its conclusion stands above all steps. */
  open(view) {
    const {told, explanation} = this.execution;
    this.failing = view === "failing";
    this.lines = view === "failing" || view === "passing" ? explanation[view] : [];
    $("explanation").hidden = view === "all" && (told.length > 0 || explanation.ending.length === 0);
    const title = view === "passing" ? "Conclusion, with the step numbers of the failing execution" : "Conclusion";
    $("ending").replaceChildren(html("h2", null, title), ...explanation.ending.map(text => html("p", null, text)));
    $("sequence").hidden = view === "all";
    if (view === "plot") {
      this.sequence = new LoadPlot(this.execution);
      this.#select({location: explanation.plot.location});
      return;
    }
    if (view === "log" || view === "operations") {
      this.sequence = view === "log" ? new LogColumns(this.execution) : new OperationRows(this.execution);
      this.#select(undefined);
      return;
    }
    const Diagram = explanation.columns ? TwoColumns : SequenceDiagram;
    this.sequence = view === "all" ? null : new Diagram(this.execution, view, line => this.#select(line));
    this.selectDecisive();
  }

  /** Selects the step at which the executions part, or nothing if it is unknown. */
  selectDecisive() {
    this.#select(this.lines.find(line => this.sequence.isDecisive(line)));
  }

  /** Moves the selection and the focus by a number of lines. */
  move(distance) {
    const index = Math.max(0, Math.min(this.lines.length - 1, this.lines.indexOf(this.selected) + distance));
    this.#select(this.lines[index]);
    this.sequence.rows.get(this.selected).focus();
  }

  #select(line) {
    this.selected = line;
    if (line && this.failing) { this.listener.step = line.step; }
    $("code").replaceChildren();
    $("code").hidden = !line?.location;
    if (line?.location) { this.#source(line); }
    this.sequence?.select(line);
  }

  #source(line) {
    const [file, number] = line.location.split(":");
    const texts = this.execution.sources.get(file);
    const title = this.failing && this.sequence.isDecisive(line) ? "The line that decided" : "Source";
    const place = line.step ? `${line.location}, step ${line.step}` : line.location;
    html("span", null, place, html("h2", null, title + " ", $("code")));
    if (texts?.[number - 1] === undefined) {
      html("p", "quiet", texts === null ? `${file} is too large for this page.`
        : `The source of ${line.location} was not found.`, $("code"));
      return;
    }
    const listing = html("pre", "source", null, $("code"));
    listing.tabIndex = 0;
    texts.forEach((text, i) =>
      html(i === number - 1 ? "mark" : "span", null, text, listing).prepend(html("i", null, i + 1)));
    const {offsetTop, offsetHeight} = listing.querySelector("mark");
    listing.scrollTop = offsetTop - (listing.clientHeight - offsetHeight) / 2;
  }
}
