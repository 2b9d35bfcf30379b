package dev.heddle.sql;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.sql.Bookshop.Mistake;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rows are the outcome of listed requests. */
@Tag("long")
class BookshopTest {

    private static void passes(ScenarioSupplier scenario) {
        Heddle.settings().seed(1).executions(8).set("failOnWarnings", "true").fuzz(scenario);
    }

    private static void fails(String check, String fact, ScenarioSupplier scenario) {
        String message = assertThrows(AssertionError.class, () -> passes(scenario)).getMessage();
        assertTrue(message.contains(check + " violated") && message.replaceAll("\\s+", " ").contains(fact), message);
    }

    @Test
    void idsTimesSaltsAndRefusalsRaiseNoAlarm() {
        passes(() -> Bookshop.scenario(Mistake.NONE));
    }

    @Test
    void editsOfSingleFieldsShowALostUpdate() {
        fails("isolation", "with the body", () -> Bookshop.scenario(Mistake.EDIT_WRITES_ALL_FIELDS));
    }

    @Test
    void aRequestIsRepeatedUpToItsLimit() {
        fails("isolation", "books.stock is -1, not 0", () -> Bookshop.scenario(Mistake.SALE_TAKES_NO_LOCK));
    }

    @Test
    void aLostCallShowsAMissingTransaction() {
        fails("atomicity", "sales lacks the row", () -> Bookshop.scenario(Mistake.SALE_HAS_NO_TRANSACTION));
    }

    @Test
    void aReadShowsAStaleCache() {
        fails("isolation", "is \"Emma\", not \"Persuasion\"", () -> Bookshop.scenario(Mistake.CACHE_TAKES_NO_LOCK));
    }

    @Test
    void aServiceThatNeverReconnectsFails() {
        fails("no-server-error", "gets 500 for the next", () -> Bookshop.scenario(Mistake.NEVER_RECONNECTS));
    }
}
