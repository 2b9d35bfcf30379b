package dev.heddle.jvm.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.agent.Agent;
import dev.heddle.programs.Holders.Account;
import dev.heddle.programs.Holders.Pool;
import dev.heddle.programs.Holders.Wrapped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class HeapWalkTest {
    private static final String SECRET = "ab12cd34ef56gh78";

    @BeforeAll
    static void installAgent() {
        Agent.install();
    }

    private static List<String> valuesOf(Object root) {
        HeapWalk walk = new HeapWalk(List.of(), name -> true, Optional.empty());
        walk.addRoot("root", root);
        return walk.values().stream().map(value -> value.path() + " " + value.text()).toList();
    }

    @Test
    void valuesHaveTheNamesThatTheSourceUses() {
        List<String> values = valuesOf(new Pool(new Semaphore(3), new ArrayList<>(List.of(new byte[1]))));
        assertTrue(values.containsAll(List.of("Pool.permits 3", "Pool.buffers not empty")), values::toString);
    }

    @Test
    void aSecretIsMaskedByAnyNameOnItsPathOrByItsKey() {
        List<String> values = valuesOf(new Account(new ArrayList<>(List.of(SECRET)), new Wrapped(SECRET),
                new HashMap<>(Map.of("Authorization", SECRET)), "ann"));
        assertFalse(values.toString().contains(SECRET), values::toString);
        assertEquals(3, values.stream().filter(value -> value.contains("MASKED")).count(), values::toString);
        assertTrue(values.contains("Account.owner \"ann\""), values::toString);
    }
}
