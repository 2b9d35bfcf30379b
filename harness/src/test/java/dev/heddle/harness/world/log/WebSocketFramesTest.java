package dev.heddle.harness.world.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.support.text.Clause;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebSocketFramesTest {

    private final WebSocketFrames frames = new WebSocketFrames();

    private List<String> read(String hex) {
        return frames.read(HexFormat.of().parseHex(hex)).stream().map(Clause::words).toList();
    }

    @Test
    void readsAMaskedFrameThatArrivesInPieces() {
        assertEquals(List.of(), read("81"));
        assertEquals(List.of(), read("8201020304" + "69"));
        assertEquals(List.of("the WebSocket frame hi"), read("6b"));
    }

    @Test
    void leavesOutPingsAndNamesTheCodeOfAClose() {
        assertEquals(List.of("a WebSocket frame of 200 bytes", "a WebSocket close frame (1011)"),
                read("8900" + "827e00c8" + "00".repeat(200) + "880203f3"));
    }
}
