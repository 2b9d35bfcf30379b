package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A thread can be stopped between two operations on memory that it shares. */
@ExtendWith(Rewritten.class)
class PreemptionTest {
    private static final int SEEDS = 200;

    private static final class Account {
        int balance;

        void deposit() {
            int read = balance;
            balance = read + 1;
        }

        synchronized void depositSafely() {
            deposit();
        }
    }

    private static Simulation twoThreads(Consumer<Account> work) {
        return new Simulation(() -> {
            Account account = new Account();
            Simulation.Program twice = () -> {
                work.accept(account);
                work.accept(account);
            };
            for (Thread thread : List.of(start("a", twice), start("b", twice))) {
                thread.join();
            }
            note(account.balance);
        });
    }

    @Test
    void aSearchLosesAnUpdateOnlyByPreemption() {
        assertEquals(Set.of("4"), twoThreads(Account::deposit).distinctTranscripts(SEEDS));
        assertNotEquals(Set.of("4"), twoThreads(Account::deposit).withPreemptions().distinctTranscripts(SEEDS));
    }

    @Test
    void aLockPreventsTheLostUpdate() {
        assertEquals(Set.of("4"), twoThreads(Account::depositSafely).withPreemptions().distinctTranscripts(SEEDS));
    }

    @Test
    void aSearchSeparatesACheckFromItsAction() {
        assertEquals(Set.of("won", "won\nwon"), new Simulation(() -> {
            Map<String, String> seats = new ConcurrentHashMap<>();
            for (String name : List.of("a", "b")) {
                start(name, () -> {
                    if (!seats.containsKey("seat")) {
                        seats.put("seat", name);
                        note("won");
                    }
                });
            }
        }).withPreemptions().distinctTranscripts(SEEDS));
    }

    @Test
    void aPreemptionLosesAnUpdateOfAnArrayThatStandsForAVariable() {
        Set<String> transcripts = new Simulation(() -> {
            int[] count = {0};
            for (Thread thread : List.of(start("a", () -> count[0]++), start("b", () -> count[0]++))) {
                thread.join();
            }
            note(count[0]);
        }).with("at 0s preempt n1/a at PreemptionTest.java:82 #2").distinctTranscripts(10);
        assertTrue(transcripts.contains("1"), transcripts::toString);
    }

    @Test
    void arraysOfWideValuesAndOfObjectsKeepTheirElements() {
        assertEquals("3 1.5 ab true", new Simulation(() -> {
            long[] sum = {1};
            double[] half = {3};
            String[][] texts = {{"a"}};
            boolean[] done = {false};
            start("a", () -> {
                sum[0] += 2;
                half[0] /= 2;
                texts[0][0] += "b";
                done[0] = true;
            }).join();
            note(sum[0] + " " + half[0] + " " + texts[0][0] + " " + done[0]);
        }).withPreemptions().transcript());
    }

    @Test
    void aScheduleNamesThePlace() {
        String write = "PreemptionTest.java:30";
        Set<String> transcripts = twoThreads(Account::deposit).with("at 0s preempt n1/a at " + write).withSteps()
                .distinctTranscripts(10);
        assertTrue(transcripts.stream().allMatch(transcript -> transcript.contains("resume at " + write)),
                transcripts::toString);
        assertTrue(transcripts.stream().anyMatch(transcript -> transcript.endsWith("\n2")), transcripts::toString);
    }

    /** Another thread would block for real, because the lock of a synchronized method of the JDK is not simulated. */
    @Test
    void aThreadIsNotPreemptedInsideALockOfTheJdk() {
        Hashtable<String, String> table = new Hashtable<>();
        assertEquals(Set.of("4"), twoThreads(account -> table.compute("key", (key, value) -> {
            account.deposit();
            return key;
        })).withPreemptions().distinctTranscripts(SEEDS));
    }
}
