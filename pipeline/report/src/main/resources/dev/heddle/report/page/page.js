// The page: the selection, and the controls that change it.

const $ = id => document.getElementById(id);
const executions = data.executions.map(raw => new Execution(raw));
const STEPS_FOR_TIMELINE = 200;

const page = {
  execution: null,
  diagram: null,
  inspector: null,
  explanation: null,
  timeline: null,
  /** The id of the selected tab. */
  view: "all",
  step: 1,
  message: null,

  /** Shows an execution at a step; by default at the one that leads to the violation. */
  open(execution, view, from = 0) {
    this.execution = execution;
    this.diagram = new Diagram(execution);
    this.inspector = new Inspector(execution, this);
    $("slider").max = execution.count;
    headline(execution);
    this.explanation = new ExplanationView(execution, this);
    this.timeline = incident(execution);
    $("scroll").scrollTop = 0;
    this.step = from || execution.cause;
    $("failing").hidden = execution.told.length === 0;
    $("passing").hidden = execution.explanation.passing.length === 0;
    $("plot").hidden = !execution.explanation.plot;
    $("log").hidden = !execution.explanation.log;
    $("operations").hidden = !execution.explanation.operations;
    $("all").hidden = execution.count === 0 && !$("plot").hidden;
    this.switchTo([view, "all", "plot"].find(tab => !$(tab).hidden));
  },

  /** Selects a tab, if the execution has it. */
  switchTo(view) {
    if ($(view).hidden) { return; }
    this.view = document.body.dataset.view = view;
    for (const tab of $("tabs").children) { tab.setAttribute("aria-selected", tab.id === view); }
    $("trace").hidden = view !== "all";
    this.explanation.open(view);
    if (view === "all") {
      this.diagram.measure();
      this.timeline?.draw();
      this.select(this.step);
    }
  },

  /** Selects a step. */
  select(number, message = null) {
    if (this.execution.count === 0) { return; }
    this.step = Math.max(1, Math.min(this.execution.count, number));
    this.message = message;
    this.highlight(this.step, message);
    this.inspector.show(this.step, message);
    this.diagram.reveal(this.step);
    this.timeline?.show(this.step);
    $("slider").value = this.step;
    const words = clipped(this.execution.step(this.step).words, 200);
    $("slider").setAttribute("aria-valuetext", `step ${this.step}: ${words}`);
    $("position").textContent = `${this.step} / ${this.execution.count}`;
    $("spoken").textContent = `Step ${this.step}: ${words}`;
  },

  /** Selects a step, and scrolls from the timeline to the messages. */
  zoom(number) {
    this.select(number);
    $("scroll").scrollIntoView({block: "nearest"});
  },

  /** Selects a message at the step that delivers it, or else at the one that sent it. */
  pick(message) {
    this.select(message.fate === "delivered" ? message.ended : message.sent, message.id);
  },

  /** Highlights everything related to a message under the pointer; null returns to the selection. */
  hover(message) {
    this.highlight(this.step, message?.id ?? this.message);
  },

  highlight(step, messageId) {
    const message = messageId === null ? null : this.execution.messages[messageId];
    const marks = message === null ? this.execution.relations(this.execution.end(step), [step])
      : this.execution.relations([message.sent], message.fate === "delivered" ? [message.ended] : []);
    this.diagram.show(step, messageId, marks);
  },

  /** Selects the next or previous step in the same column of the diagram. */
  along(direction) {
    if (this.execution.count === 0) { return; }
    const column = step => step.lane === null ? NaN : this.execution.column(step.lane, step);
    const selected = column(this.execution.step(this.step));
    this.select(this.execution.neighbor(this.step, direction, step => column(step) === selected));
  },

  /** Selects the next or previous step. */
  move(direction) {
    this.select(this.execution.neighbor(this.step, direction));
  }
};

function headline(execution) {
  const {run, test} = execution;
  const title = test !== null ? `${test} ${execution.violation ? "fails" : "passes"}`
    : execution.violation ? `${execution.violation.invariant} is violated` : "No violation";
  document.title = title + " – Heddle report";
  $("headline").textContent = title;
  document.body.classList.toggle("passed", !execution.violation);
  $("detail").textContent = execution.violation?.detail ?? "Every property held in this execution.";
  $("origin").textContent = ["Heddle report", run.target + (run.bugs.length > 0 ? " with " + run.bugs.join(", ") : ""),
    counted(run.lanes.filter(lane => lane.kind === "node").length, "node", "nodes"),
    run.network, `seed ${run.seed}`].join(" · ");
  const first = $("first");
  first.hidden = !execution.violation || execution.told.length > 0 || Boolean(execution.explanation.plot);
  first.replaceChildren();
  const target = execution.cause;
  const link = html("button", "link", cause(execution), first);
  link.type = "button";
  link.addEventListener("click", () => page.select(target));
  if (execution.count > 0) { first.append(": " + execution.step(target).words + "."); }
  $("sizes").textContent = executions.map(each => `${each.name}: ${size(each)}`).join(" · ");
  const omitted = execution.count - execution.steps.length;
  $("all").textContent = omitted > 0 ? "More steps" : "All steps";
  $("omissions").hidden = omitted === 0;
  $("omissions").textContent = `To stay small, this page omits ${omitted.toLocaleString("en")} of `
    + `${counted(execution.count, "step", "steps")}, and the causal links through them. It prefers the steps that `
    + "change state or are near the explained ones. “heddle export” writes all steps.";
}

/** Returns the text that introduces the initially selected step. */
function cause(execution) {
  if (execution.difference) { return `It first goes wrong at step ${execution.cause}`; }
  const nodes = execution.violation?.nodes.join(", ") || "any node";
  return execution.violation?.stuckSince ? `The last change to ${nodes} is at step ${execution.cause}`
    : `Violated at step ${execution.cause}`;
}

/** Describes the number of scheduled steps and of steps that follow automatically. */
function size(execution) {
  const byRule = execution.count - execution.scheduled;
  if (execution.timed) {
    return `${counted(execution.scheduled, "intervention", "interventions")} in ${execution.steps.at(-1).time}`;
  }
  return counted(execution.scheduled, "step", "steps") + (byRule > 0 ? `, then ${byRule} automatic` : "");
}

function counted(count, one, many) { return `${count.toLocaleString("en")} ${count === 1 ? one : many}`; }

/** Shows a long execution in simulated time as a timeline. Returns the timeline, or null. */
function incident(execution) {
  $("incident").hidden = !execution.timed || execution.count < STEPS_FOR_TIMELINE || execution.test !== null;
  return $("incident").hidden ? null : new Timeline(execution, page);
}

function chooseExecution() {
  if (executions.length < 2) { return; }
  $("executions").hidden = false;
  executions.forEach((execution, i) => {
    const label = html("label", null, null, $("executions"));
    const radio = html("input", null, null, label);
    radio.type = "radio";
    radio.name = "execution";
    radio.checked = i === 0;
    radio.addEventListener("change", () => page.open(execution, "all"));
    html("span", null, `${execution.name} (${execution.count})`, label);
  });
}

const KEYS = {
  ArrowDown: () => page.move(1), ArrowRight: () => page.move(1),
  ArrowUp: () => page.move(-1), ArrowLeft: () => page.move(-1),
  Home: () => page.select(1), End: () => page.select(page.execution.count),
  n: () => page.along(1), p: () => page.along(-1),
  w: () => page.select(page.execution.cause),
  v: () => page.select(page.execution.count),
  Escape: () => page.select(page.step)
};

const EXPLANATION_KEYS = {
  ArrowDown: () => page.explanation.move(1), ArrowUp: () => page.explanation.move(-1),
  Home: () => page.explanation.move(-Infinity), End: () => page.explanation.move(Infinity),
  w: () => page.explanation.selectDecisive(), v: () => page.explanation.move(Infinity)
};

const KEYS_BY_VIEW = {all: KEYS, failing: EXPLANATION_KEYS, passing: EXPLANATION_KEYS};

for (const tab of $("tabs").children) {
  tab.addEventListener("click", () => page.switchTo(tab.id));
  tab.addEventListener("keydown", event => {
    const direction = {ArrowRight: 1, ArrowLeft: -1}[event.key];
    if (direction && !event.altKey) {
      event.stopPropagation();
      const tabs = [...$("tabs").children].filter(each => !each.hidden);
      const next = tabs.at((tabs.indexOf(tab) + direction) % tabs.length);
      next.focus();
      next.click();
    }
  });
}

document.addEventListener("keydown", event => {
  const field = event.target.closest("input, select, textarea, pre, code");
  const isTyping = field !== null && (event.key.length > 1 || field.type === "search");
  if (event.ctrlKey || event.metaKey || event.altKey || isTyping) { return; }
  const tab = $("tabs").children[event.key - 1];
  const action = tab ? () => page.switchTo(tab.id) : KEYS_BY_VIEW[page.view]?.[event.key];
  if (action) {
    event.preventDefault();
    action();
  }
});

$("slider").addEventListener("input", () => page.select(Number($("slider").value)));
$("to-first").addEventListener("click", () => page.select(1));
$("back").addEventListener("click", () => page.move(-1));
$("forth").addEventListener("click", () => page.move(1));
$("to-last").addEventListener("click", () => page.select(page.execution.count));

/** Returns the arrow under the pointer, if there is one; otherwise a click selects the row. */
function arrowAt(event) {
  return document.elementsFromPoint(event.clientX, event.clientY).map(element => element.closest("[data-message]"))
    .find(group => group !== null);
}

$("scroll").addEventListener("click", event => {
  const group = arrowAt(event);
  const row = event.target.closest("[data-step]");
  if (group) {
    page.pick(page.execution.messages[Number(group.dataset.message)]);
  } else if (row) {
    page.select(Number(row.dataset.step));
  }
});

let hovered = null;
$("scroll").addEventListener("pointermove", event => {
  const group = event.pointerType === "mouse" ? arrowAt(event) : undefined;
  const message = group ? page.execution.messages[Number(group.dataset.message)] : null;
  const tip = $("tip");
  if (message !== hovered) {
    hovered = message;
    page.hover(message);
    tip.hidden = message === null;
    if (message) { tip.textContent = `${message.from} → ${message.to}  ${clipped(message.text, 600)}`; }
  }
  if (message) {
    tip.style.left = Math.min(event.clientX + 14, innerWidth - tip.offsetWidth - 8) + "px";
    tip.style.top = Math.min(event.clientY + 18, innerHeight - tip.offsetHeight - 8) + "px";
  }
});
$("scroll").addEventListener("pointerleave", () => {
  if (hovered !== null) {
    hovered = null;
    $("tip").hidden = true;
    page.hover(null);
  }
});

let drawRequested = false;
$("scroll").addEventListener("scroll", () => {
  if (!drawRequested) {
    drawRequested = true;
    requestAnimationFrame(() => {
      drawRequested = false;
      page.diagram.draw();
    });
  }
});
new ResizeObserver(() => page.diagram.measure()).observe($("scroll"));
new ResizeObserver(() => page.explanation.sequence?.draw()).observe($("sequence"));
addEventListener("resize", () => page.timeline?.draw());

matchMedia("print").addEventListener("change", () => page.explanation.sequence?.draw());
addEventListener("beforeprint", () => { page.diagram.printing = true; page.diagram.measure(); });
addEventListener("afterprint", () => { page.diagram.printing = false; page.diagram.measure(); });

if (data.search !== null) {
  $("search").href = data.search;
  $("search").hidden = false;
}
$("replay").textContent = data.replay;
$("copy").addEventListener("click", () => {
  const done = () => { $("copy").textContent = "Copied"; };
  const byHand = () => {
    getSelection().selectAllChildren($("replay"));
    if (document.execCommand("copy")) { done(); }
  };
  if (navigator.clipboard) {
    navigator.clipboard.writeText(data.replay).then(done, byHand);
  } else {
    byHand();
  }
});

function dark() {
  const chosen = document.documentElement.dataset.theme;
  return chosen ? chosen === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
}
function offerOtherTheme() {
  $("theme").textContent = dark() ? "Light" : "Dark";
}
$("theme").addEventListener("click", () => {
  document.documentElement.dataset.theme = dark() ? "light" : "dark";
  offerOtherTheme();
});
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", offerOtherTheme);
offerOtherTheme();

function legend() {
  const signs = [["boot", "starts"], ["deliver", "receives a message"], ["fire", "a timer fires"],
    ["run", "a task runs"], ["command", "a client request"], ["crash", "crashes"], ["throw", "a fault in a node"]];
  signs.forEach(([kind, meaning]) => {
    const item = html("span", null, null, $("legend"));
    mark(kind, 9, 9, "chosen", svg("svg", {width: 18, height: 18, "aria-hidden": true}, item));
    item.append(meaning);
  });
}

legend();
chooseExecution();
const linkedStep = Number(location.hash.slice(1));
page.open(executions[0], linkedStep ? "all" : "failing", linkedStep);
