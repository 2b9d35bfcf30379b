package dev.heddle.examples.cluster;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SCALE_OUT;
import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;
import static dev.heddle.examples.cluster.SeatScenario.seats;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.pekko.Actors;
import dev.heddle.explanationfiles.ExplanationFile;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.pubsub.Topic;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ClusterTest {
    private static final String DOWN_AFTER_TIMEOUT =
            "pekko.cluster.downing-provider-class = \"" + DownAfterTimeout.class.getName() + "\"";
    /** Lets nodes join as with Cluster Bootstrap. A first seed node that restarts alone forms a second cluster. */
    private static final String NO_SEED_NODES = "pekko.cluster.seed-nodes = []";

    private static Scenario job() {
        return cluster(3,
                system -> ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "nightly-job")))
                .tolerates(CRASH, PARTITION);
    }

    @Test
    void singletonJobRunsOnAtMostOneNodeDespiteCrashes() {
        Heddle.settings().executions(5).faults(CRASH).fuzz(ClusterTest::job);
    }

    @Test
    void findsTwoJobsIfNodesRemoveEachOther() {
        finds("one-singleton violated", () -> job().config(DOWN_AFTER_TIMEOUT));
    }

    @Test
    void seatsAreSoldOnce() {
        passes(() -> seats(Seat::create)
                .check(acknowledgedCommandsSurvive(Duration.ofMinutes(1), (command, answer, client) -> new ReadBack(
                        new ShardingEnvelope<>(((Booked) answer).seat(), new Book("latecomer", typedRef(client))),
                        answer::equals)))
                .tolerates(CRASH, PARTITION, SCALE_OUT));
    }

    @Test
    void seatsStayAvailable() {
        passes(() -> seats(Seat::create).config(NO_SEED_NODES).check(staysAvailable(Duration.ofMinutes(1))));
    }

    @Test
    @Tag("slow")
    void findsThatNobodyTakesOverWithoutAResolver() {
        ExplanationFile.check(finds("available violated", () -> job()
                .config("pekko.cluster.downing-provider-class = \"\"")
                .tolerates(CRASH).check(staysAvailable(Duration.ofSeconds(40)))));
    }

    @Test
    void unmodifiedApplicationAnswersAllHttpRequests() {
        passes(() -> Scenario.processes(3, () -> BoxOffice.main(new String[0]))
                .clientsSend(rng -> "POST /seats/" + rng.between(1, 3) + " customer" + rng.between(1, 9))
                .never("unavailable", s -> s.replies(HttpReply.class).stream().anyMatch(a -> a.status() != 200))
                .check(repliesToEachCommand(Duration.ofMinutes(1))));
    }

    @Test
    void allDesksFindAllPrinters() {
        passes(() -> cluster(3, system -> {
            system.systemActorOf(Printer.create(), "printer", Props.empty());
            return system.systemActorOf(Behaviors.setup(
                    hall -> Behaviors.monitor(Object.class, hall.spawn(Desk.create(), "desk"), Behaviors.ignore())),
                    "hall", Props.empty());
        })
                .clientsAsk((rng, client) -> new Print("seat" + rng.between(1, 9), typedRef(client)))
                .eventually("all-printers-known", Duration.ofMinutes(2),
                        s -> s.all(Desk.class).stream().filter(desk -> desk.printers() == 3).count() == 3)
                .tolerates(CRASH));
    }

    @Test
    void noPrinterPrintsATicketTwice() {
        passes(() -> cluster(3, system -> {
            ActorRef<Topic.Command<Print>> tickets =
                    system.systemActorOf(Topic.create(Print.class, "tickets"), "tickets", Props.empty());
            tickets.tell(Topic.subscribe(system.systemActorOf(Printer.create(), "printer", Props.empty())));
            return system.systemActorOf(Behaviors.<Print>receiveMessage(print -> {
                tickets.tell(Topic.publish(print));
                return Behaviors.same();
            }), "office", Props.empty());
        })
                .clientsAsk((rng, client) -> new Print("ticket" + rng.between(1, 1_000_000), typedRef(client)))
                .always("printed-once",
                        s -> s.replies(String.class).stream().distinct().count() == s.replies(String.class).size())
                .tolerates(PARTITION));
    }

    @Test
    void allNodesCountTheSameVisitors() {
        passes(() -> cluster(3, system -> system.systemActorOf(Visitors.create(), "door", Props.empty()))
                .config(NO_SEED_NODES)
                .clientsSend(rng -> "visitor")
                .eventually("data-converges", Duration.ofMinutes(2), Actors::dataConverges)
                .tolerates(PARTITION).accepts("known defect second-failure"));
    }

    /** Replays the failing schedule saved under {@code src/test/heddle} instead of searching again. */
    @Test
    @Tag("slow")
    void findsASeatThatForgetsItsCustomer() {
        ExplanationFile.check(finds("sold-once violated", () -> seats(Seat::inMemory)));
    }

    /** This is a known defect of Pekko itself, and so it is excused; see docs/upstream/pekko-stale-reachability.md. */
    @Test
    void findsTwoJobsIfAPartitionFollowsABrokenLink() {
        String explanation = assertThrows(AssertionError.class, () -> Heddle.settings().set("failOnWarnings", true)
                .executions(40).minimizeTime(Duration.ofSeconds(5)).fuzz(ClusterTest::job)).getMessage();
        assertTrue(explanation.contains("one-singleton violated"), explanation);
        assertTrue(explanation.contains("known defect second-failure"), explanation);
        assertTrue(explanation.contains("DownIndirectlyConnected"), explanation);
    }

    private static void passes(ScenarioSupplier scenario) {
        Heddle.settings().executions(5).fuzz(scenario);
    }

    private static AssertionError finds(String violation, ScenarioSupplier scenario) {
        AssertionError found =
                assertThrows(AssertionError.class,
                        () -> Heddle.settings().minimizeTime(Duration.ofSeconds(5)).fuzz(scenario));
        assertTrue(found.getMessage().contains(violation), found.getMessage());
        return found;
    }
}
