package dev.heddle.requests.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataTreeTest {
    @ParameterizedTest
    @ValueSource(strings = {"", " ", "null", "created", "{a: 1}", "[1,]", "{} {}", "1, \"a\": 2"})
    void aBodyWithoutAJsonValueIsMissing(String body) {
        assertEquals(DataTree.MISSING, DataTree.ofBody(body));
    }

    @Test
    void aMalformedDocumentIsReportedWithThePosition() {
        Exception error = assertThrows(IllegalArgumentException.class, () -> DataTree.ofJson("{\n\"a\": }"));
        assertEquals("malformed JSON at line 2 column 6 path $.a", error.getMessage());
    }

    @Test
    void writingKeepsTheOrderOfMembersAndTheTypesOfNumbers() {
        String json = "{\"b\":[1,1.0,12345678901234567890123],\"a\":null,\"c\":\"<b>\"}";
        assertEquals(json, DataTree.ofJson(json).toJson());
    }

    @Test
    void anInfiniteNumberIsWrittenAsNull() {
        assertEquals("[null]", DataTree.ofJson("[1e999]").toJson());
    }

    @Test
    void aFileMayHaveCommentsAndTrailingCommas() {
        String file = "// a \"note\n{\"a\": [1, 2, /* ] */ ], \"b\": \"\\\",]//x\\\\\", // last\r}";
        assertEquals("{\"a\":[1,2],\"b\":\"\\\",]//x\\\\\"}", DataTree.ofJsonFile(file).toJson());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[ture]", "[1,,2]", "[,]", "[1,,]", "{a: 1}", "['a']", "[1; 2]", "[1/**/2]", "[\"\\"})
    void aFileIsOtherwiseStrict(String json) {
        Exception error = assertThrows(IllegalArgumentException.class, () -> DataTree.ofJsonFile("/*\n*/" + json));
        assertTrue(error.getMessage().startsWith("malformed JSON at line 2 "), error::getMessage);
    }
}
