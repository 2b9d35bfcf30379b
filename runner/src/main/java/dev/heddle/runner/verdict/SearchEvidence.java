package dev.heddle.runner.verdict;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.verdict.ScenarioFacts.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The facts that decide whether a search without a failure passes. */
public record SearchEvidence(ScenarioFacts scenario, Tally tally, Completeness completeness) {
    /**
     * The extent to which the tally covers the whole search.
     *
     * @param shard true for one of several shards, which may be empty; the merged result is evaluated again
     * @param lost a sentence about executions that no process reported
     */
    public record Completeness(boolean shard, Optional<String> lost) {}

    private static final String AT_LIMIT =
            "look for a livelock, which keeps the system from becoming idle, or raise maxSteps for linearizability";

    private static final String NOTHING = "the search checked nothing: ";

    /** Describes the first pass criterion that the search did not meet. */
    Optional<String> missing() {
        if (completeness.shard && tally.executions() == 0) {
            return Optional.empty();
        }
        return Stream.<Supplier<Optional<String>>>of(this::lostExecutions, this::notStarted, this::notUp,
                this::heldBack, this::notReady, this::unmetRequirement, this::onlyErrors, this::nothingToCheck,
                this::ignoredCommands, this::undecidedProperty, this::unfinishedWork)
                .flatMap(requirement -> requirement.get().stream()).findFirst();
    }

    private Optional<String> lostExecutions() {
        return completeness.lost.or(
                () -> when(tally.executions() == 0,
                        NOTHING + "it ended before its first execution; increase the time limit"));
    }

    private Optional<String> notStarted() {
        long count = statistics().count(ExecutionEnd.NOT_STARTED);
        return when(isAtLeastHalf(count),
                inSome(count, "a server never accepted clients") + "; check its arguments and files");
    }

    private Optional<String> notUp() {
        return statistics().remarks().keySet().stream().filter(remark -> remark.topic() == Topic.NOT_UP)
                .filter(remark -> statistics().count(new Remark(Topic.SEEN, remark.subject(), remark.text())) == 0)
                .filter(remark -> statistics().count(remark)
                        >= statistics().count(new Remark(Topic.CAME_UP, remark.subject(), "")))
                .map(remark -> remark.subject() + " did not come up in " + share(statistics().count(remark)) + ": "
                        + remark.text())
                .findFirst();
    }

    /** Reports a problem if faults kept all processes from starting in every execution. */
    private Optional<String> heldBack() {
        return statistics().remarks().keySet().stream()
                .filter(remark -> remark.topic() == Topic.HELD_BACK && statistics().texts(Topic.CAME_UP).isEmpty())
                .map(remark -> remark.subject() + " never came up: " + remark.text()).findFirst();
    }

    private Optional<String> notReady() {
        long count = statistics().count(ExecutionEnd.NOT_STARTED) + statistics().count(ExecutionEnd.NOT_READY);
        return when(isAtLeastHalf(count), inSome(count, "the readyWhen condition never became true")
                + "; correct it, or fix the application's startup");
    }

    private Optional<String> unmetRequirement() {
        return statistics().remarks().keySet().stream().filter(remark -> remark.topic() == Topic.REQUIRED)
                .filter(remark -> statistics().count(new Remark(Topic.MET, remark.subject(), "")) == 0)
                .map(Remark::text).findFirst();
    }

    private Optional<String> unfinishedWork() {
        return statistics().remarks().keySet().stream()
                .filter(remark -> remark.topic() == Topic.UNFINISHED && isAtLeastHalf(statistics().count(remark)))
                .map(remark -> "in " + share(statistics().count(remark)) + ", " + remark.text()).findFirst();
    }

    private Optional<String> onlyErrors() {
        return when(tally.replies() > 0 && statistics().texts(Topic.SERVED).isEmpty(),
                "no client request succeeded: " + (tally.replies() == 1 ? "the only reply was an error or a redirect"
                        : "all " + Quantity.of(tally.replies()) + " replies were errors or redirects")
                        + ", such as HTTP 404 or 302; send a request that succeeds, or add"
                        + " Property.staysAvailable to see why");
    }

    private Optional<String> ignoredCommands() {
        return when(tally.commands() > 0 && tally.replies() == 0 && statistics().texts(Topic.HANDLED).isEmpty()
                && statistics().count(ExecutionEnd.FAILURE) == 0,
                "the application handled none of the " + Quantity.of(tally.commands(), "command") + "; check that their"
                        + " receiver is running and accepts them, or add Property.repliesToEachCommand"
                        + " to see why");
    }

    private Optional<String> nothingToCheck() {
        // Any violation that did not end the search was accepted.
        if (statistics().count(ExecutionEnd.FAILURE) == tally.executions()) {
            return Optional.of(NOTHING + "every execution ended at an accepted failure; fix that bug first");
        }
        List<Check> decisive = properties().isEmpty() ? scenario.selected() : properties();
        // Without commands, a property may still check the actors' initial state.
        boolean idle = isIdle() && (properties().isEmpty() || scenario.activity().hasWorkload());
        return when(idle || decisive.stream().allMatch(this::wasNeverTried), NOTHING + String.join("; ", gaps())
                + (idle ? "; send commands with clientsSend, and run long enough to deliver them" : ""));
    }

    private Optional<String> undecidedProperty() {
        return properties().stream().flatMap(property -> undecided(property).stream()).findFirst();
    }

    /**
     * Returns the reason why a property counts as undecided. Executions to which it does not apply, such as those
     * without a crash for a property about recovery, are ignored.
     */
    private Optional<String> undecided(Check property) {
        long decided = count(Topic.CHECKED, property);
        long undecided = count(Topic.UNDECIDED, property);
        // An execution that ends before its recovery phase cannot tell whether the property would have applied.
        long recovered = statistics().count(ExecutionEnd.RECOVERY_PHASE) + statistics().count(ExecutionEnd.STUCK);
        long unrecovered = property.hasDeadline() && scenario.alwaysRecovers()
                ? tally.executions() - Math.max(recovered, decided)
                : 0;
        if (undecided > 0 && undecided >= decided || isAtLeastHalf(unrecovered)) {
            return Optional.of(property.id() + " is undecided in " + share(Math.max(undecided, unrecovered))
                    + ", because " + obstacle(property));
        }
        if (decided == 0) {
            return Optional.of(
                    neverChecked(property) + "; change the scenario, run more executions, or skip this invariant");
        }
        // Replies or actors of a given class may be rare, such as replies that reject a request.
        return when(isSeldomChecked(property) && soughtInVain(property).isEmpty(), seldomChecked(property)
                + ", because it needs " + property.needs() + "; guard it with isUp, or keep those nodes running");
    }

    /** Returns the reason why a property was left undecided, and the remedy. */
    private String obstacle(Check property) {
        return remarksOn(property, Topic.OBSTACLE).findFirst().orElse(property.appliesToEachExecution()
                ? "an actor that it reads was in a handler most of the time; avoid blocking in that handler"
                : "those executions reached a limit; " + AT_LIMIT);
    }

    private boolean isSeldomChecked(Check invariant) {
        boolean lackedSubjects = !invariant.isSituation() && soughtInVain(invariant).isPresent();
        return (invariant.appliesToEachExecution() || lackedSubjects) && !wasNeverTried(invariant)
                && isAtLeastHalf(tally.executions() - count(Topic.CHECKED, invariant));
    }

    private String seldomChecked(Check invariant) {
        return invariant.id() + " was checked in only " + share(count(Topic.CHECKED, invariant));
    }

    /** Returns a clause describing actors or replies that a property looked for at some point but did not find. */
    private Optional<String> soughtInVain(Check invariant) {
        return remarksOn(invariant, Topic.SOUGHT).findFirst();
    }

    private Stream<String> remarksOn(Check invariant, Topic topic) {
        return statistics().remarks().keySet().stream()
                .filter(remark -> remark.topic() == topic && remark.subject().equals(invariant.id())).map(Remark::text);
    }

    /** Returns a clause describing each property and each behavior that the search never exercised. */
    public List<String> gaps() {
        List<String> clauses = new ArrayList<>();
        if (scenario.selected().isEmpty()) {
            clauses.add("all invariants are skipped");
        } else if (!scenario.hasProperties()) {
            clauses.add("the scenario has no properties (add one with always, never or eventually)");
        }
        if (isIdle()) {
            clauses.add("no actor received a message after startup");
        }
        if (tally.commands() == 0 && scenario.activity().needsCommands()) {
            clauses.add("clients issued no commands");
        } else if (tally.commands() > 0 && tally.replies() == 0) {
            clauses.add("replies, because none of the " + Quantity.of(tally.commands(), "command") + " received one");
        }
        scenario.selected().stream().filter(invariant -> wasNeverTried(invariant) && !invariant.needs().isEmpty())
                .map(this::neverChecked).sorted().forEach(clauses::add);
        scenario.selected().stream().filter(this::isSeldomChecked).map(this::seldomChecked).forEach(clauses::add);
        return clauses;
    }

    private String neverChecked(Check invariant) {
        if (invariant.isSituation()) {
            return "the 'sometimes' condition " + invariant.id() + " never held";
        }
        return soughtInVain(invariant)
                .map(clause -> clause + " (to assert that there are none, test the list with isEmpty())")
                .orElse(invariant.id() + " was never checked, because it needs " + invariant.needs());
    }

    /** Returns the scenario's own invariants, excluding {@code sometimes} conditions. */
    private List<Check> properties() {
        return scenario.selected().stream().filter(invariant -> !invariant.builtIn() && !invariant.isSituation())
                .toList();
    }

    private boolean isIdle() {
        return scenario.activity().needsCommands()
                && tally.deliveries() <= tally.executions() * scenario.activity().nodes();
    }

    private boolean wasNeverTried(Check invariant) {
        return count(Topic.CHECKED, invariant) + count(Topic.UNDECIDED, invariant) == 0;
    }

    private long count(Topic topic, Check invariant) {
        return statistics().count(new Remark(topic, invariant.id()));
    }

    private boolean isAtLeastHalf(long executions) {
        return 2 * executions >= tally.executions();
    }

    private String inSome(long executions, String clause) {
        return executions == tally.executions() ? NOTHING + clause : "in " + share(executions) + ", " + clause;
    }

    private String share(long executions) {
        return Quantity.of(executions) + " of " + Quantity.of(tally.executions(), "execution");
    }

    private SearchStatistics statistics() {
        return tally.statistics();
    }

    private static Optional<String> when(boolean condition, String sentence) {
        return condition ? Optional.of(sentence) : Optional.empty();
    }
}
