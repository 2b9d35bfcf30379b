package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonTextTest {
    @Test
    void nestedStringsAreEscapedForJsonButNotForHtml() {
        assertEquals("{\"a\\\"\":[\"\\\\\\n\\u0000\",\"</script>='é\ud800\"]}",
                JsonText.plain(Map.of("a\"", List.of("\\\n\0", "</script>='é\ud800"))));
    }

    @Test
    void numbersHaveNoExponentAndNoTrailingZero() {
        assertEquals("[10000000,2,0.0000001,7,null]",
                JsonText.plain(JsonText.parse("[1e7, 2.0, 1e-7, 7, null]").orElseThrow()));
    }

    @Test
    void settingsMayBeginWithAByteOrderMark() {
        assertEquals(Optional.of(Map.of("a", 1)), JsonText.parseSettings("\uFEFF// a comment\n{\"a\": 1,}"));
    }
}
