package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTypeTest {
    private static Object parse(int oid, String text) {
        return SqlType.parse(oid, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void parsesNestedAndQuotedArrays() {
        assertEquals(List.of(List.of(1), List.of(2)), parse(1007, "[0:1][1:1]={{1},{2}}"));
        assertEquals(Arrays.asList("a", null, "NULL", "{\"b,"), parse(1009, "{a,NULL,\"NULL\",\"{\\\"b,\"}"));
    }

    @Test
    void keepsTheTextOfAValueThatJavaLacks() {
        assertEquals("infinity", parse(1184, "infinity"));
        assertEquals("NaN", parse(1700, "NaN"));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', value = {"23, fffffffe, -2", "1700, 0002000040000002000c1388, -12.50",
        "1082, 00000001, '2000-01-02'", "17, 00ff, '<2 bytes>'", "1043, 6869, 'hi'"})
    void showsBinaryValues(int oid, String hex, String literal) {
        assertEquals(literal, SqlType.literal(oid, true, HexFormat.of().parseHex(hex)));
    }
}
