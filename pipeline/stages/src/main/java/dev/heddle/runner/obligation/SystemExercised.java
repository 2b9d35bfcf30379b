package dev.heddle.runner.obligation;

import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The obligation that the system did something, and that some invariant looked at it. */
record SystemExercised(ScenarioFacts scenario) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.EXERCISED;
    }

    @Override
    public Assessment assess(Observed observed) {
        List<ScenarioFacts.Check> properties = scenario.properties();
        String problem = Observed.NOTHING + String.join("; ", gaps(observed));
        // Without commands, a property may still check the actors' initial state.
        if (isIdle(observed) && (properties.isEmpty() || scenario.activity().hasWorkload())) {
            return Assessment.missing(
                    this, problem + "; send commands with clientsSend, and run long enough to deliver them");
        }
        // Each property has an obligation of its own.
        if (properties.isEmpty() && !scenario.demands().hasList()
                && checks(observed).allMatch(PropertyChecks::neverRan)) {
            return Assessment.missing(this, problem);
        }
        return Assessment.met(this);
    }

    /** Returns a clause describing each property and each behavior that the search never exercised. */
    List<String> gaps(Observed observed) {
        List<String> clauses = new ArrayList<>();
        if (scenario.selected().isEmpty()) {
            clauses.add("all properties are skipped");
        } else if (!scenario.activity().hasProperties() && scenario.demands().trials().isEmpty()) {
            clauses.add("the scenario has no properties (add one with always, never or eventually)");
        }
        if (isIdle(observed)) {
            clauses.add("no actor received a message after startup");
        }
        Tally tally = observed.tally();
        if (tally.commands() == 0 && scenario.activity().needsCommands() && !observed.requests().hasAnySucceeded()) {
            clauses.add("clients issued no commands");
        } else if (tally.commands() > 0 && tally.replies() == 0) {
            clauses.add("replies, because none of the " + Quantity.of(tally.commands(), "command") + " received one");
        }
        checks(observed).filter(checks -> checks.neverRan() && !checks.property().needs().isEmpty())
                .map(PropertyChecks::whyNever).sorted().forEach(clauses::add);
        clauses.addAll(observed.ledger().uncompared());
        checks(observed).filter(PropertyChecks::seldomRan).map(PropertyChecks::howSeldom).forEach(clauses::add);
        return clauses;
    }

    private Stream<PropertyChecks> checks(Observed observed) {
        return scenario.selected().stream().map(invariant -> new PropertyChecks(invariant, observed));
    }

    private boolean isIdle(Observed observed) {
        if (!scenario.activity().needsCommands() || observed.requests().hasAnySucceeded()) {
            return false;
        }
        // The startup may take one delivery for each node.
        long startupDeliveries = observed.executions() * scenario.activity().nodes();
        return observed.tally().deliveries() <= startupDeliveries;
    }
}
