package dev.heddle.examples.cart;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.Property.repliesAreDurable;
import static dev.heddle.api.Property.stateSurvivesRestart;
import static dev.heddle.api.pekko.Actors.node;
import static dev.heddle.api.pekko.Actors.ref;
import static dev.heddle.api.pekko.Actors.typedRef;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.ActorScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.examples.cart.ShoppingCart.AddItem;
import dev.heddle.explanationfiles.ExplanationFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShoppingCartTest {
    private static Scenario typed(Mistake mistake) {
        var cart = node("cart", n -> ShoppingCart.create("1", mistake)).state(Cart.class, state -> state);
        return persistent(Scenario.of(cart)
                .clientsAsk(cart, (rng, client) -> new AddItem("apple", rng.between(1, 3), typedRef(client))));
    }

    private static Scenario classic(Mistake mistake) {
        var cart = node("cart", n -> new ClassicCart("1", mistake)).state(ClassicCart::cart);
        return persistent(Scenario.of(cart)
                .clientsAsk(cart, (rng, client) -> new ClassicCart.AddItem("apple", rng.between(1, 3), ref(client))));
    }

    private static Scenario persistent(ActorScenario scenario) {
        return scenario.check(repliesAreDurable()).check(stateSurvivesRestart()).tolerates(CRASH, SERVICE);
    }

    @Test
    @Tag("long")
    void correctCartsLoseNothing() {
        Heddle.settings().executions(200).fuzz(() -> typed(Mistake.NONE));
        Heddle.settings().executions(200).fuzz(() -> classic(Mistake.NONE));
    }

    @Test
    @Tag("long")
    void findsAnAnswerSentBeforeItsEventIsPersisted() {
        finds("replies-are-durable violated by cart", () -> typed(Mistake.ANSWERS_EARLY));
    }

    @Test
    @Tag("long")
    void findsAStateThatIsChangedTwice() {
        finds("state-survives-restart violated by cart", () -> typed(Mistake.CHANGES_STATE_TWICE));
    }

    /** Replays the failing schedule saved under {@code src/test/heddle} instead of searching again. */
    @Test
    @Tag("slow")
    @Tag("long")
    void findsASnapshotThatChangesWhileItIsSaved() {
        ExplanationFile
                .check(finds("state-survives-restart violated by cart", () -> classic(Mistake.SAVES_LIVE_STATE)));
    }

    private static AssertionError finds(String violation, ScenarioSupplier scenario) {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.fuzz(scenario));
        assertTrue(found.getMessage().contains(violation), found.getMessage());
        return found;
    }
}
