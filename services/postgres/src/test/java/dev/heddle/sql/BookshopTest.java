package dev.heddle.sql;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.sql.Bookshop.Mistake;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows are the outcome of listed requests. */
@Tag("long")
class BookshopTest {

    private static void search(Mistake mistake) {
        String name = mistake.name();
        Heddle.settings().seed(1).executions(12).set("failOnWarnings", "true")
                .fuzz(() -> Bookshop.scenario(Mistake.valueOf(name)));
    }

    @Test
    void idsTimesSaltsAndRefusalsRaiseNoAlarm() {
        search(Mistake.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EDIT_WRITES_ALL_FIELDS  | isolation | with the body
            SALE_TAKES_NO_LOCK      | isolation | books.stock is -1, not 0
            SALE_HAS_NO_TRANSACTION | atomicity | sales lacks the row
            CACHE_TAKES_NO_LOCK     | isolation | GET /titles/{{book.id}} is "Emma", not "Persuasion"
            """)
    void aMistakeIsFoundWithoutAProperty(Mistake mistake, String check, String fact) {
        String message = assertThrows(AssertionError.class, () -> search(mistake)).getMessage();
        assertTrue(message.contains(check + " violated") && message.replaceAll("\\s+", " ").contains(fact), message);
    }
}
