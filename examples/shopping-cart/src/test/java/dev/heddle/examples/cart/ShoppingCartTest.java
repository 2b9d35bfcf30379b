package dev.heddle.examples.cart;

import static dev.heddle.api.Scenario.node;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSupplier;
import dev.heddle.examples.cart.ShoppingCart.AddItem;
import org.junit.jupiter.api.Test;

class ShoppingCartTest {
    private static Scenario typed(Mistake mistake) {
        var cart = node("cart", n -> ShoppingCart.create("1", mistake)).state(Cart.class, state -> state);
        return persistent(Scenario.of(cart)
                .clientsAsk(cart, (rng, client) -> new AddItem("apple", rng.between(1, 3), client.typedRef())));
    }

    private static Scenario classic(Mistake mistake) {
        var cart = node("cart", n -> new ClassicCart("1", mistake)).state(ClassicCart::cart);
        return persistent(Scenario.of(cart)
                .clientsAsk(cart, (rng, client) -> new ClassicCart.AddItem("apple", rng.between(1, 3), client.ref())));
    }

    private static Scenario persistent(Scenario scenario) {
        return scenario.answersAreDurable().stateSurvivesRestart().tolerates("crash", "recover", "service");
    }

    @Test
    void correctCartsLoseNothing() {
        Heddle.settings().executions(200).check(() -> typed(Mistake.NONE));
        Heddle.settings().executions(200).check(() -> classic(Mistake.NONE));
    }

    @Test
    void findsAnAnswerSentBeforeItsEventIsPersisted() {
        finds("answers-are-durable violated by cart", () -> typed(Mistake.ANSWERS_EARLY));
    }

    @Test
    void findsAStateThatIsChangedTwice() {
        finds("state-survives-restart violated by cart", () -> typed(Mistake.CHANGES_STATE_TWICE));
    }

    /** Replays the failing schedule saved under {@code src/test/heddle} instead of searching again. */
    @Test
    void findsASnapshotThatChangesWhileItIsSaved() {
        finds("state-survives-restart violated by cart", () -> classic(Mistake.SAVES_LIVE_STATE));
    }

    private static void finds(String violation, ScenarioSupplier scenario) {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.check(scenario));
        assertTrue(found.getMessage().contains(violation), found.getMessage());
    }
}
