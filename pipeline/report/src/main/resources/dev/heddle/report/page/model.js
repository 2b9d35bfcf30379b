// The data of the page, and everything that is derived from them.

const data = JSON.parse(document.getElementById("data").textContent);
/** The kinds of steps that begin a fault, without those that end one. */
const FAULTS = new Set(data.faultVerbs.filter(verb => !["recover", "heal", "add"].includes(verb)));
const MAX_ACTOR_COLUMNS = 8;

/** Returns the kind of a message: the text before its payload. */
function kindOf(text) {
  const end = text.search(/[ {([<]/);
  return end < 0 ? text : text.slice(0, end);
}

function clipped(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

/** One execution. Steps are counted from 1. The page has only some of the steps of a long execution. */
class Execution {
  constructor(raw) {
    this.name = raw.name;
    this.difference = raw.difference;
    this.explanation = raw.explanation;
    this.told = raw.explanation.failing;
    this.sources = new Map(Object.entries(raw.sources));
    this.actors = new Map(Object.entries(raw.actors));
    this.run = raw.execution;
    this.steps = this.run.steps;
    this.numbered = new Map(this.steps.map(step => [step.step, step]));
    /** A sparse array, indexed by id. */
    this.messages = [];
    this.run.messages.forEach(message => { this.messages[message.id] = message; });
    this.lanes = this.run.lanes.map(lane => ({name: lane.name, client: lane.kind === "client"}));
    this.violation = this.run.violation;
    this.count = raw.count;
    this.scheduled = raw.scheduled;
    this.firstOmittedChange = raw.firstOmittedChange ?? Infinity;
    this.timed = this.steps[0]?.time !== undefined;
    /** The name of the existing test that is run, without its package, or null for a scenario. */
    this.test = this.run.target.match(/^test:(?:[^#]*\.)?([^.#]*#.*)$/s)?.[1] ?? null;
    // A test's execution goes on after the failure, to shut the test down.
    const last = this.test !== null && this.told.length > 0 ? this.told.at(-1).step : this.count;
    /** The step that caused the violation, or after which the nodes were stuck; 0 if there is no violation. */
    this.violating = this.violation ? this.violation.stuckSince ?? last : 0;
    /** The step at which the page opens. */
    this.cause = this.explanation.decisive || (this.difference ?? this.told.at(-1))?.step
      || this.violating || this.count;
    this.indexes = new Map(this.lanes.map((lane, i) => [lane.name, i]));
    this.effects = new Map(this.steps.map(step => [step.step, []]));
    this.onLane = this.lanes.map(() => []);
    this.lives = this.lanes.map(() => []);
    this.fields = new Map(this.lanes.map(lane => [lane.name, new Map()]));
    this.repeats = new Map();
    this.steps.forEach(step => this.#index(step));
    this.steps.forEach(step => this.#describe(step));
    /** The vertical lines of the diagram: the lanes, followed by the actors that have a line of their own. */
    this.columns = [...this.lanes, ...this.#mainActors().map(name => ({name, actor: true}))];
    if (this.test !== null) { this.columns[this.lanes.length - 1] = {name: "others"}; }
  }

  /** Gives a step its actor and the explanation's words. */
  #describe(step) {
    const delivery = this.delivery(step);
    step.actor = step.line?.actor ?? this.actors.get(delivery?.to);
    step.quiet &&= !step.line?.told;
    if (step.line) {
      step.words = step.line.text;
    } else if (step.kind === "run" && delivery) {
      step.words = `${step.actor} ${/^resume( at |$)/.test(delivery.text) ? "resumes" : "runs " + delivery.text}`;
    }
  }

  /** Returns the actors and threads that matter if all run in one node, as those of a test do. */
  #mainActors() {
    if (this.lanes.filter(lane => !lane.client).length > 1) { return []; }
    const actors = new Set([...this.told, ...this.steps.filter(step => !step.quiet)].map(each => each.actor));
    return [...actors].filter(actor => actor && !this.indexes.has(actor)).slice(0, MAX_ACTOR_COLUMNS);
  }

  /** Returns the column of a sender or receiver. If it acts in the given step, that is the column of the step. */
  column(address, step) {
    const acts = address === step.lane || address === this.delivery(step)?.to;
    const name = acts ? step.actor : this.actors.get(address);
    const own = this.columns.findIndex(column => column.actor && column.name === name);
    return own >= 0 ? own : this.lane(address);
  }

  #index(step) {
    const lane = step.lane === null ? -1 : this.indexes.get(step.lane);
    // The lane's previous step on the page is a cause, even if steps in between are omitted.
    step.causes = [...step.causes ?? [], this.onLane[lane]?.at(-1)].filter(cause => this.numbered.has(cause));
    step.causes.forEach(cause => this.effects.get(cause).push(step.step));
    if (lane >= 0) {
      this.onLane[lane].push(step.step);
      const lives = this.lives[lane];
      const up = !step.down;
      if (!this.lanes[lane].client && (lives.length === 0 || lives[lives.length - 1].up !== up)) {
        lives.push({from: step.step, up});
      }
    }
    for (const change of step.changes || []) {
      const own = this.fields.get(step.lane);
      if (!own.has(change.field)) {
        own.set(change.field, []);
      }
      own.get(change.field).push({step: step.step, value: change.after, before: change.before});
    }
    const message = this.delivery(step);
    if (message && message.kind === "message" && step.kind === "deliver") {
      const key = JSON.stringify([message.from, message.to, message.text]);
      const earlier = this.repeats.get(key) || [];
      this.repeats.set(key, [...earlier.slice(-20), step.step]);
      step.again = earlier;
    }
  }

  /** Returns a step, or a placeholder if it is omitted. */
  step(number) {
    return this.numbered.get(number)
      ?? {step: number, omitted: true, lane: null, words: "This step is omitted from the page"};
  }

  /** Returns the number of the next or previous step on the page that meets a condition, or else the given number. */
  neighbor(number, direction, condition = () => true) {
    const matches = step => (step.step - number) * direction > 0 && condition(step);
    return (direction > 0 ? this.steps.find(matches) : this.steps.findLast(matches))?.step ?? number;
  }

  /** Returns the message, timer or task that a step acts on, or undefined. */
  delivery(step) {
    return step.message === undefined ? undefined : this.messages[step.message];
  }

  /** Returns the lane of an actor or client, or -1. */
  lane(actor) {
    const index = this.indexes.get(actor) ?? this.indexes.get(actor.split("/")[0]);
    return index ?? -1;
  }

  /** Returns the fields of a node after a step, each with its value and the step that set it. */
  state(lane, number) {
    const state = [];
    for (const [field, values] of this.fields.get(this.lanes[lane].name)) {
      let low = 0;
      let high = values.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (values[middle].step <= number) { low = middle + 1; } else { high = middle; }
      }
      const last = values[low - 1];
      if (last && last.value !== null) {
        state.push({field, value: last.value, since: last.step, before: last.before});
      }
    }
    return state;
  }

  /** Returns true if a node is up after a step, or null before its first start. */
  up(lane, number) {
    let up = null;
    for (const life of this.lives[lane]) {
      if (life.from > number) { break; }
      up = life.up;
    }
    return up;
  }

  /** Marks each step: 1 for a cause of the given steps, 2 for an effect, 3 for the steps themselves, otherwise 0. */
  relations(causes, results) {
    const marks = new Uint8Array(this.count + 1);
    this.#spread(causes, 1, marks, number => this.step(number).causes || []);
    this.#spread(results, 2, marks, number => this.effects.get(number) ?? []);
    [...causes, ...results].forEach(number => { marks[number] = 3; });
    return marks;
  }

  #spread(from, mark, marks, next) {
    const seen = new Set(from);
    const rest = [...from];
    while (rest.length > 0) {
      for (const number of next(rest.pop())) {
        if (!seen.has(number)) {
          seen.add(number);
          marks[number] = mark;
          rest.push(number);
        }
      }
    }
  }

  /** Returns the step and, if it has the violation, the last step of each violating node. */
  end(number) {
    const violators = number === this.count && this.violation ? this.violation.nodes : [];
    const lasts = violators.map(name => this.onLane[this.indexes.get(name)]?.at(-1));
    return [...new Set([number, ...lasts.filter(last => last !== undefined)])];
  }

  /** Describes what happens to a message. The caller appends the step number, if any. */
  fate(message) {
    switch (message.fate) {
      case "delivered": return message.kind === "message" ? "arrives at step " : "runs at step ";
      case "dropped": return "is dropped at step ";
      case "lost": return "is lost at step ";
      case "replaced": return "is corrupted at step ";
      case "cancelled": return "is cancelled at step ";
      default: return message.kind === "message" ? "is still pending at the end" : "is still waiting at the end";
    }
  }

  /** Returns the changes of a step as short texts. */
  effect(step) {
    const changes = (step.changes || []).filter(change => change.before !== null && change.after !== null);
    return changes.map(c => `${c.field} ${clipped(c.before, 20)} → ${clipped(c.after, 20)}`);
  }
}
