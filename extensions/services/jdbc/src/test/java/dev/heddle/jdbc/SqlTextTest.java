package dev.heddle.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SqlTextTest {

    @Test
    void namesTheVerbAndTheFirstTable() {
        assertEquals("insert into event_journal", SqlText.summary("insert into \"event_journal\" (\"a\") values (?)"));
        assertEquals("select from stock", SqlText.summary("/* a */ SELECT 'from b' FROM (SELECT *\nFROM stock)"));
        assertEquals("update stock", SqlText.summary("UPDATE stock SET a = (SELECT 1 FROM b)"));
        assertEquals("select nextval", SqlText.summary("SELECT nextval('ids')"));
        assertEquals("commit", SqlText.summary("commit"));
    }
}
