package dev.heddle.examples.commit;

import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.commit.Protocol.Begin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A coordinator and participants that crash, recover and lose their connections, with clients that begin
 * transactions.
 */
final class CommitScenario {
    private static final String COORDINATOR = "coordinator";
    /** The time allowed for recovery: ten times the interval at which a participant asks for the decision. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    Scenario commit(Setup setup) {
        boolean alone = setup.bug("gives-up-alone",
                "a participant that voted yes aborts on its own if the decision is late");
        boolean unsynced = setup.bug("no-sync", "the coordinator sends decisions before they are synced");
        var coordinator = node(COORDINATOR, n -> new TransactionCoordinator(
                unsynced ? new UnsyncedJournal(n.disk()) : new DiskJournal(n.disk()), n.peers()))
                .state(c -> c.decisions().all());
        var participants = nodes(setup.nodes(2) - 1, i -> node("p" + i, n -> alone
                ? new ImpatientParticipant(n.name(), new DiskJournal(n.disk()), n.ref(COORDINATOR))
                : new Participant(n.name(), new DiskJournal(n.disk()), n.ref(COORDINATOR)))
                .state(p -> new ParticipantState(p.decisions().all(), p.inDoubt())));
        return Scenario.of(List.of(coordinator), participants)
                .clientsSend(rng -> new Begin("t" + rng.number()))
                // Decisions are on disk, so they count even if their node has crashed since.
                .always("agreement", HashMap<String, CommitOutcome>::new, (decided, s) -> {
                    Predicate<Map<String, CommitOutcome>> agree = own -> own.keySet().stream().allMatch(
                            t -> decided.merge(t, own.get(t), (first, next) -> first) == own.get(t));
                    return (!s.isUp(coordinator) || agree.test(s.of(coordinator))) & participants.stream()
                            .filter(p -> s.isUp(p) && !agree.test(s.of(p).decisions())).count() == 0;
                })
                // Every participant voted for each committed transaction, so each must learn of the commit.
                .eventually("nobody-in-doubt", RECOVERY, s -> participants.stream().map(s::of)
                        .allMatch(p -> p.inDoubt() == null && s.of(coordinator).entrySet().stream().allMatch(
                                d -> d.getValue() == CommitOutcome.ABORT || p.decisions().containsKey(d.getKey()))))
                .tolerates(Fault.common(setup));
    }
}
