package dev.heddle.examples.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.ClientRead;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.system.command.SeededSource;
import dev.heddle.system.definition.ScenarioSetup;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftCommandsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @Test
    void withoutOptionsClientsAppendWords() {
        assertEquals(List.of("append w1", "append w2", "append w3"), some(options(), 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"words", "kv"})
    void everyGeneratedRequestCanBeParsed(String clients) {
        List<String> texts = some(options("clients=" + clients, "admin=on"), 500);
        Set<String> kinds = new TreeSet<>();
        for (String text : texts) {
            kinds.add(Requests.message(text).getClass().getSimpleName());
        }
        assertEquals(Set.of("ChangeMembership", "ClientCommand", "ClientRead", "TransferLeadership"), kinds);
        assertTrue(new HashSet<>(texts).size() < texts.size(), "some are retries");
        assertTrue(texts.stream().filter(t -> t.startsWith("members ")).allMatch(t -> t.split(" ").length > 1));
    }

    @Test
    void requestsAreParsedIntoTheMatchingMessages() {
        assertEquals(new ClientCommand("append w1"), Requests.message("append w1"));
        assertEquals(new ClientCommand("put-k1-v1", 1, "put k1 v1"), Requests.message("once put k1 v1"));
        assertEquals(new ClientRead("get k1"), Requests.message("get k1"));
        assertEquals(new ChangeMembership(List.of("n1", "n2")), Requests.message("members n1 n2"));
        assertEquals(new TransferLeadership("n2"), Requests.message("transfer n2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "append", "append ", "append a b", "once read", "members", "put k", "transfer", "dance w1"})
    void anInvalidRequestIsRejectedWithTheListOfValidForms(String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> Requests.message(text)).getMessage();
        assertTrue(message.contains("'" + text + "'") && message.contains("append WORD"), message);
    }

    @Test
    void anInvalidOptionValueIsRejected() {
        String message = assertThrows(IllegalArgumentException.class, () -> options("lease=perhaps")).getMessage();
        assertEquals("option lease must be one of on, off, random, not 'perhaps'", message);
    }

    @Test
    void randomFeaturesDependOnlyOnTheExecutionSeed() {
        RaftOptions random = options("features=random");
        Set<RaftFeatures> drawn = new HashSet<>();
        for (long seed = 0; seed < 1_000; seed++) {
            assertEquals(random.features(seed), random.features(seed));
            drawn.add(random.features(seed));
        }
        assertEquals(16 + 4 * 16, drawn.size(), "each of four switches, and compaction off or after 1 to 4 entries");
        RaftFeatures without = options().features(7);
        assertEquals(without, options().features(8));
        assertEquals(0, without.compactEvery());
        assertNotEquals(without, options("pre-vote").features(7));
    }

    private static List<String> some(RaftOptions options, int count) {
        RaftCommands commands = new RaftCommands(options, NODES);
        Rng rng = new Rng(1);
        String[] texts = new String[count];
        Arrays.setAll(texts, i -> commands.next(new SeededSource(rng, i)));
        return List.of(texts);
    }

    private static RaftOptions options(String... given) {
        SortedMap<String, String> options = new TreeMap<>();
        for (String option : given) {
            int equals = option.indexOf('=');
            options.put(equals < 0 ? option : option.substring(0, equals),
                    equals < 0 ? "" : option.substring(equals + 1));
        }
        return RaftOptions.of(new ScenarioSetup(3, NetworkKind.FIFO, List.of(), options));
    }
}
