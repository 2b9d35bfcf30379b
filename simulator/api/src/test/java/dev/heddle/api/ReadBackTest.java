package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadBackTest {
    private static final HttpReply CREATED = new HttpReply(201, "{\"id\": 7}");
    private final ReadBack.Acknowledgements orders = ReadBack.after(String.class, HttpReply.class, HttpReply::isSuccess,
            (post, reply, client) -> ReadBack.of("GET /" + reply.json("id"), HttpReply.class, HttpReply::isSuccess));

    @Test
    void onlyAcknowledgedCommandsAreReadBack() {
        assertEquals("GET /7", orders.readBack("POST /", CREATED, null).query());
        assertNull(orders.readBack("POST /", new HttpReply(409, ""), null));
        assertNull(orders.readBack("POST /", "ok", null));
        assertNull(orders.readBack(1, CREATED, null));
    }

    @Test
    void aReplyOfAnotherTypeConfirmsNothing() {
        assertEquals(List.of(CREATED), Stream.of(CREATED, new HttpReply(404, ""), "ok")
                .filter(orders.readBack("POST /", CREATED, null).confirms()).toList());
    }
}
