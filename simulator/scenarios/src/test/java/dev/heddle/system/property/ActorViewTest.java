package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ActorViewTest {
    record Account(int balance) {}

    private static Map<String, Object> fields(Object stored) {
        Map<String, Object> fields = new TreeMap<>();
        ActorView.of(stored, stored, 1, true).fields(fields::put);
        return fields;
    }

    @Test
    void storedStateOfATypedActorShowsItsValue() {
        assertEquals(Map.of("balance", 5), fields(new Account(5)));
        assertEquals(Map.of("state", 5), fields(5));
    }
}
