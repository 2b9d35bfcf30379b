package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventWordsTest {

    private static String words(String line, UnaryOperator<String> shown) {
        return Faults.VOCABULARY.parse(line).words(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "boot coordinator; coordinator starts",
        "deliver n2 -> n1/worker Vote{term=1} #1; n1/worker gets Vote{term=1} from n2",
        "fire n1 Tick #1; the timer Tick of n1 fires",
        "run n1 Future#3; n1 runs Future #3",
        "command c1 -> n1 append w7; c1 asks n1 to append w7",
        "crash n1; n1 crashes",
        "crash n1 during deliver n2 -> n1/worker Vote #1 after sync 2;"
                + " n1 crashes after sync 2 while n1/worker gets Vote from n2",
        "recover n1; n1 restarts",
        "lose-disk n1; n1 loses its disk",
        "throw n1 during fire n1 Tick #1;"
                + " 'the timer Tick of n1 fires (an exception is injected before the handler runs)'",
        "throw n1 during deliver n2 -> n1/worker Vote #1;"
                + " 'n1/worker gets Vote from n2 (an exception is injected before the handler runs)'",
        "drop n1 -> n2 Vote #1; Vote from n1 to n2 is dropped",
        "duplicate n1 -> n2 Vote #1; Vote from n1 to n2 is duplicated",
        "corrupt n1 -> n2 Vote #1 variant 2; 'Vote from n1 to n2 is corrupted, variant 2'",
        "partition n1 n2 | n3; 'network partition: n1, n2 / n3'",
        "cut n1 -> n2; the link n1 -> n2 is cut",
        "sever n1 -> n2; the link n1 -> n2 is cut permanently",
        "heal n1 -> n2; the link n1 -> n2 is healed",
        "heal all; all cut links are healed",
        "reset n1 -> n2; the connection from n1 to n2 is reset",
        "skew n1 -20ms; the clock on n1 is now 20 ms behind",
        "skew n1 +500ms; the clock on n1 is now 500 ms ahead",
        "drift n1 -20ms; the clock on n1 drifts until it is 20 ms behind",
        "skew n1 +0ms; the clock on n1 is now correct",
        "storage-error n1 read; the next disk read on n1 will fail",
        "storage-error n1 write; the next disk write or sync on n1 will fail",
        "storage-error n1 write partway; the next disk write or sync on n1 will fail partway",
        "storage-error n1 full partway; the disk on n1 is full until a write has stored what fits and has failed",
        "storage-error n1 torn;"
                + " 'the next crash of n1 will keep some unsynced records, the last one half-written'",
        "recovery-phase 10s; 'faults stop, and the system has 10s to recover'"
    })
    void everyEventHasADescription(String line, String words) {
        assertEquals(words, words(line, UnaryOperator.identity()));
    }

    @Test
    void textIsTruncatedToTheLimit() {
        UnaryOperator<String> kind = text -> text.substring(0, text.indexOf('{'));
        for (String prefix : new String[] {"drop ", "duplicate ", "deliver ", "throw n2 during deliver "}) {
            String words = words(prefix + "n1 -> n2 Vote{term=1} #1", kind);
            assertEquals(-1, words.indexOf("term"), words);
        }
        assertEquals("n2 crashes after write 1 while n2 gets Vote from n1",
                words("crash n2 during deliver n1 -> n2 Vote{term=1} #1 after write 1", kind));
    }
}
