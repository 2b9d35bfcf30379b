package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.ActorScenario;
import dev.heddle.api.Fault;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.Property;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** Properties that read answers, commands with their own receivers, and properties that are not decided. */
final class Tills {
    /** A class that has no text from which it could be built again. */
    record Receipt(int total, ZoneId zone) {}

    record Refusal(String reason) {}

    record Put(int key) {}

    record Tape(List<Integer> totals, ZoneId zone) {}

    private static final class Till extends AbstractActor {
        private final List<Integer> totals = new ArrayList<>();
        private final List<Integer> keys = new ArrayList<>();
        private final boolean stops;
        private boolean busy;

        Till(boolean stops) {
            this.stops = stops;
        }

        @Override
        public void preStart() {
            if (stops) {
                getContext().stop(getSelf());
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("pay", pay -> answer(() -> new Receipt(-1, ZoneOffset.UTC)))
                    .matchEquals("list", list -> answer(() -> totals))
                    .matchEquals("tape", tape -> answer(() -> new Tape(totals, ZoneOffset.UTC)))
                    .match(Put.class, put -> answer(() -> keys.add(put.key())))
                    .matchEquals("loop", loop -> {
                        busy = true;
                        getSelf().forward(loop, getContext());
                    })
                    .matchEquals("throw", command -> {
                        throw new IllegalStateException("broken");
                    })
                    .matchEquals("ignored", ignored -> {})
                    .matchEquals("wait", wait -> {
                        busy = true;
                        new CountDownLatch(1).await();
                    })
                    .build();
        }

        private void answer(Supplier<Object> answer) {
            totals.add(totals.size());
            getSender().tell(answer.get(), getSelf());
        }
    }

    private final NodeSpec.Actor<Till> till = node("till", n -> new Till(false));
    private final NodeSpec.Actor<Till> high = node("high", n -> new Till(false));

    private ActorScenario sending(String command) {
        return Scenario.of(till).clientsSend(till, rng -> command).always("sane", s -> s.isUp(till) || !s.isUp(till));
    }

    Scenario anyClass() {
        return sending("pay").never("negative", s -> s.replies(Receipt.class).stream().anyMatch(r -> r.total() < 0));
    }

    Scenario readBack() {
        return sending("pay").check(Property.acknowledgedCommandsSurvive(Duration.ofSeconds(1),
                (command, answer, client) -> answer instanceof Receipt
                        ? new ReadBack("pay", again -> again instanceof Receipt receipt && receipt.total() > 0)
                        : null));
    }

    Scenario changedLater() {
        return sending("list").always("first-has-one",
                s -> s.replies(List.class).stream().limit(1).allMatch(first -> first.size() == 1));
    }

    Scenario changedWithoutCopy() {
        return sending("tape").always("first-has-one",
                s -> s.replies(Tape.class).stream().limit(1).allMatch(first -> first.totals().size() == 1));
    }

    Scenario wrongClass() {
        return sending("pay").always("polite",
                s -> s.replies(Refusal.class).stream().allMatch(r -> r.reason() != null));
    }

    private static boolean firstRefusalIsPolite(States states) {
        List<Refusal> refusals = states.all(Refusal.class);
        return refusals.isEmpty() || refusals.get(0).reason() != null;
    }

    Scenario guardedWrongClass() {
        return sending("pay").always("polite", Tills::firstRefusalIsPolite);
    }

    Scenario guardedInTheEnd() {
        return sending("pay").eventually("polite", Duration.ofSeconds(1), Object::new,
                (memory, states) -> firstRefusalIsPolite(states));
    }

    Scenario absence() {
        return sending("pay").always("no-refusal", s -> s.replies(Refusal.class).isEmpty());
    }

    Scenario absenceWithoutAnswers() {
        return sending("ignored").always("no-refusal", s -> s.replies(Refusal.class).isEmpty());
    }

    Scenario unhandled() {
        return sending("unknown");
    }

    Scenario alwaysThrows() {
        return sending("throw");
    }

    Scenario blocked() {
        return sending("wait");
    }

    Scenario withoutAnswers() {
        return sending("ignored");
    }

    Scenario seldomUp() {
        NodeSpec.Actor<Till> rare = node("rare", n -> new Till(Math.random() < 0.8));
        return Scenario.of(till, rare).clientsSend(till, rng -> "pay").always("rare-rests", s -> !s.of(rare).busy);
    }

    Scenario rareReplies() {
        return Scenario.of(till).clientsSend(till, rng -> rng.between(1, 10) == 1 ? "pay" : "list").maxCommands(2)
                .eventually("refunds", Duration.ofSeconds(1),
                        s -> s.replies(Receipt.class).stream().allMatch(receipt -> receipt.total() < 0));
    }

    Scenario hangsAfterTheDamage() {
        return Scenario.of(till, high).clientsSend(till, rng -> "pay").clientsSend(high, rng -> "wait")
                .never("busy", s -> s.of(high).busy);
    }

    Scenario livelock() {
        return Scenario.of(till).clientsSend(till, rng -> rng.between(0, 1) == 0 ? "loop" : "pay").maxCommands(3)
                .eventually("rests", Duration.ofSeconds(1), s -> !s.of(till).busy);
    }

    Scenario needsACrash() {
        return sending("pay").check(Property.stateSurvivesRestart());
    }

    Scenario rareSituation() {
        return sending("pay").sometimes("busy", s -> s.of(till).busy);
    }

    private Scenario shards() {
        return Scenario.of(till, high)
                .clientsSend(till, rng -> new Put(rng.between(1, 9)))
                .clientsSend(high, rng -> new Put(rng.between(100, 109)));
    }

    Scenario ownKeys() {
        return shards().tolerates(Fault.CRASH).check(Property.staysAvailable(Duration.ofSeconds(1)))
                .always("own-keys", s -> s.of(till).keys.stream().allMatch(key -> key < 100)
                        && s.of(high).keys.stream().allMatch(key -> key >= 100));
    }

    /** A minimizer that moved the command to the first node would still see the violation. */
    Scenario highKey() {
        return shards().never("high-key", s -> s.all(Till.class).stream()
                .anyMatch(one -> one.keys.stream().anyMatch(key -> key >= 100)));
    }
}
