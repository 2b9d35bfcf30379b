package dev.heddle.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PostgresSyntaxTest {

    @Test
    void givesASerialColumnASequenceThatStatementsCanName() {
        assertEquals("CREATE SEQUENCE IF NOT EXISTS t_n_seq; CREATE TABLE t(n BIGINT DEFAULT NEXT VALUE FOR t_n_seq);",
                PostgresSyntax.translate("CREATE TABLE t(n BIGSERIAL);"));
        assertEquals("nextval('t_n_seq')", PostgresSyntax.translate("nextval(pg_get_serial_sequence('t', 'n'))"));
    }

    @Test
    void storesJsonAsTextAndSpellsOutTimestamps() {
        assertEquals("CREATE TABLE t(a VARCHAR, json VARCHAR, c TIMESTAMP(3) WITH TIME ZONE)",
                PostgresSyntax.translate("CREATE TABLE t(a JSONB, json JSON, c TIMESTAMPTZ(3))"));
        assertEquals("SELECT json, ?::VARCHAR, ?::VARCHAR, CAST(? AS VARCHAR), 'jsonb' AS json",
                PostgresSyntax.translate("SELECT json, ?::jsonb, ?::json, CAST(? AS json), 'jsonb' AS json"));
    }

    @Test
    void leavesOtherUpsertsToH2() {
        String sql = """
                INSERT INTO t VALUES (?, 'returning') ON CONFLICT DO NOTHING;
                INSERT INTO t (a) VALUES (1), (2) ON CONFLICT (a) DO NOTHING;
                INSERT INTO t (a) VALUES (1) ON CONFLICT (lower(a)) DO NOTHING;
                INSERT INTO t (a) VALUES (1) ON CONFLICT (a) DO UPDATE SET b = excluded.b""";
        assertEquals(sql, PostgresSyntax.translate(sql));
    }

    @Test
    void leavesLiteralsCommentsAndNamesUnchanged() {
        String sql = "CREATE TABLE t(a INT, -- a serial\n serial TEXT DEFAULT 'index concurrently'); SELECT serial";
        assertEquals(sql, PostgresSyntax.translate(sql));
    }
}
