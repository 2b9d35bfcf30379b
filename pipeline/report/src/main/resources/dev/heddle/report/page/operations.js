// The operations that prove a workload's failure, with a row for each client. It takes the place of a SequenceDiagram.

const OPERATIONS_MARGIN = {left: 84, right: 18, top: 6, bottom: 24};
const OPERATION_ROW_HEIGHT = 34;

class OperationRows {
  constructor(execution) {
    this.timeline = execution.explanation.operations;
    this.proof = this.timeline.operations.filter(span => span.isProof).sort((one, other) => one.from - other.from);
    const root = $("sequence");
    root.replaceChildren();
    this.canvas = svg("svg", {class: "operations", role: "img", "aria-label": "The operations over time"}, root);
    const key = html("ol", "operations-key", null, root);
    const seconds = time => `${time.toFixed(3)}s`;
    this.proof.forEach(span => html("li", null, `${span.row}, ${seconds(span.from)} to ${seconds(span.to)}: ${span.text}`, key));
    const faults = html("ul", "operations-key fault", null, root);
    this.timeline.faults.forEach(span => html("li", null, `${seconds(span.from)}: ${span.text}`, faults));
    this.draw();
  }

  select() {}

  draw() {
    const {canvas, proof} = this;
    const {operations, leaders, faults} = this.timeline;
    const rows = [...new Set(operations.map(span => span.row))].sort().concat("leader", "faults");
    const {left, top} = OPERATIONS_MARGIN;
    const right = canvas.getBoundingClientRect().width - OPERATIONS_MARGIN.right;
    const bottom = top + rows.length * OPERATION_ROW_HEIGHT;
    const begin = Math.floor(Math.min(proof[0].from, ...faults.map(span => span.from)));
    const end = Math.max(begin + 1, ...proof.map(span => span.to)) + 0.5;
    const x = time => left + (right - left) * (Math.min(Math.max(time, begin), end) - begin) / (end - begin);
    const y = row => top + (rows.indexOf(row) + 0.5) * OPERATION_ROW_HEIGHT;
    const bar = (span, row, className, label) => {
      const width = Math.max(4, x(span.to) - x(span.from));
      const shape = svg("rect", {x: x(span.from), y: y(row) - 1, width, height: 12, rx: 2, class: className}, canvas);
      svg("title", {}, shape).textContent = span.text;
      if (label) { svg("text", {x: x(span.from), y: y(row) - 4, class: className}, canvas).textContent = label; }
    };

    canvas.replaceChildren();
    canvas.style.height = `${bottom + OPERATIONS_MARGIN.bottom}px`;
    for (const row of rows) {
      svg("line", {x1: left, x2: right, y1: y(row) + 5, y2: y(row) + 5, class: "grid"}, canvas);
      svg("text", {x: left - 8, y: y(row) + 9, "text-anchor": "end"}, canvas).textContent = row;
    }
    for (const tick of ticksUpTo(end - begin, (right - left) / 110).filter(offset => begin + offset <= end)) {
      svg("text", {x: x(begin + tick), y: bottom + 16, "text-anchor": "middle"}, canvas).textContent = `${begin + tick}s`;
    }
    for (const fault of faults) {
      svg("line", {x1: x(fault.from), x2: x(fault.from), y1: top, y2: bottom, class: "strike"}, canvas);
      bar(fault, "faults", "strike");
    }
    leaders.filter(span => span.to > begin).forEach(span => bar(span, "leader", "reign", span.row));
    operations.filter(span => !span.isProof && span.from < end).forEach(span => bar(span, span.row, "other"));
    proof.forEach((span, i) => bar(span, span.row, "proof", String(i + 1)));
  }
}
