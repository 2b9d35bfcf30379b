package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SqlStatementTest {
    @Test
    void aLongStatementLosesItsProseFirst() {
        assertEquals("update books set text = 'once upon a time on…', price = 5 where id = 7", SqlStatement.shortened(
                "update books set text = '" + "once upon a time ".repeat(20) + "', price = 5 where id = 7"));
    }

    @Test
    void aLongStatementKeepsItsCondition() {
        String text = SqlStatement.shortened("update books set " + "price = 5, ".repeat(30) + "n = 1 WHERE id = 7");
        assertTrue(text.endsWith("… WHERE id = 7"), text);
    }
}
