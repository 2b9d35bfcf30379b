package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The relations between events that the minimizer relies on. If you add a fault, add a row to the table. */
class EventRelationsTest {
    /** Columns: an event, its milder forms, and the events that it ends. */
    private static final String TABLE = """
            boot n1;;
            command c1 -> n1 append x;;
            recovery-phase 10s;;
            next round;; recovery-phase 10s
            end;; recovery-phase 10s
            delay n1 -> n2 4.2s; delay n1 -> n2 4s, delay n1 -> n2 1s, delay n1 -> n2 0.1s;
            pause n1 3s; pause n1 1s, pause n1 0.1s;
            slow-disk n1 3s; slow-disk n1 1s, slow-disk n1 0.1s;
            lose-disk n1;;
            hold n1/worker for 5ms;;
            crash n1;;
            shutdown n1;;
            upgrade n1;;
            roll-back n1;;
            fail-call n1 #2; fail-call n1 #1;
            reserve n3;;
            add n3;; reserve n3
            too-many-connections n1 6s; too-many-connections n1 1s, too-many-connections n1 0.1s;
            slow-service n1 6s; slow-service n1 1s, slow-service n1 0.1s;
            slow-peer db by 0.1s for 1s; slow-peer db by 0.1s for 0.1s, slow-peer db by 0.01s for 1s;
            crash n2 during deliver n1 -> n2 A #1 after write 1; deliver n1 -> n2 A #1, crash n2;
            recover n1;; crash n1, crash n1 during fire n1 T #1 after sync 1
            throw n2 during deliver n1 -> n2 A #1; deliver n1 -> n2 A #1, crash n2;
            cut n1 -> n2; reset n1 -> n2;
            partition n1 | n2; reset n1 -> n2, reset n2 -> n1;
            heal n1 -> n2;; cut n1 -> n2
            heal all;; cut n1 -> n2, partition n1 | n2
            sever n1 -> n2; cut n1 -> n2, reset n1 -> n2;
            reset n1 -> n2;;
            drop n1 -> n2 A #1;;
            duplicate n1 -> n2 A #1;;
            corrupt n1 -> n2 A #1 variant 1;;
            storage-error n1 write;;
            storage-error n1 write #2 partway; storage-error n1 write #2;
            storage-error n1 full partway; storage-error n1 full;
            skew n1 +500ms;;
            new-address n1;;
            dns-fails n1 3s; dns-fails n1 1s, dns-fails n1 0.1s;
            hang n1 -> n2 3s; hang n1 -> n2 1s, hang n1 -> n2 0.1s;
            """;

    private static Event event(String line) {
        return Faults.VOCABULARY.parse(line.strip());
    }

    private static List<Event> events(String cell) {
        return cell == null ? List.of() : Arrays.stream(cell.split(", ")).map(EventRelationsTest::event).toList();
    }

    private static List<Event> all() {
        return TABLE.lines().map(line -> event(line.substring(0, line.indexOf(';')))).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = TABLE)
    void anEventKnowsItsMilderFormsAndTheEventsThatItEnds(String line, String milder, String ended) {
        assertEquals(events(milder), event(line).milderForms());
        assertEquals(
                events(ended).stream().filter(all()::contains).toList(),
                all().stream().filter(event(line)::ends).toList());
        events(ended).forEach(fault -> assertTrue(event(line).ends(fault), fault.line()));
    }

    @ParameterizedTest
    @ValueSource(classes = {Crash.class, Boot.class})
    void theTableHasEveryEventOfAPackage(Class<?> member) throws IOException, URISyntaxException {
        Path classes = Path.of(Event.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                .resolve(member.getPackageName().replace('.', '/'));
        Set<String> known = all().stream().map(Event::getClass).filter(type -> type.getPackage() == member.getPackage())
                .map(Class::getName).collect(Collectors.toCollection(TreeSet::new));
        try (Stream<Path> files = Files.list(classes)) {
            Set<String> existing = files.map(file -> file.getFileName().toString().replace(".class", ""))
                    .map(name -> load(member.getPackageName() + "." + name))
                    .filter(type -> type.isRecord() && Event.class.isAssignableFrom(type))
                    .map(Class::getName)
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(existing, known);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Event.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @CsvSource({"crash n1, recover n2", "cut n1 -> n2, heal n2 -> n1", "heal all, cut n1 -> n2"})
    void anEventEndsNothingElse(String earlier, String later) {
        assertFalse(event(later).ends(event(earlier)));
    }

    @Test
    void aMessageCanBeReplacedInEveryEventThatConcernsOne() {
        Envelope other = new Envelope("n1", "n2", "B", 2);
        for (Event event : all()) {
            if (event.line().contains("n1 -> n2 A #1")) {
                assertEquals(event("deliver n1 -> n2 A #1"), event.delivery());
                assertEquals(event(event.line().replace("A #1", "B #2")), event.withMessage(other));
            } else {
                assertNull(event.withMessage(other), event.line());
            }
        }
    }

    @Test
    void removingANodeShrinksPartitionsAndDropsItsOtherEvents() {
        assertEquals(event("partition n1 | n3"), event("partition n1 n2 | n3").withoutNode("n2"));
        assertNull(event("partition n1 n2 | n3").withoutNode("n3"));
        assertNull(event("crash n3").withoutNode("n3"));
        assertEquals(event("crash n3"), event("crash n3").withoutNode("n2"));
    }

    @Test
    void eventConcernsItsNodeAndTheSender() {
        Event deliver = event("deliver n1/w -> n2 Text{n3} #1");
        assertTrue(deliver.concerns("n1"));
        assertTrue(deliver.concerns("n2"));
        assertFalse(deliver.concerns("n3"));
        assertTrue(event("drop n1 -> n2 A #1").concerns("n1"));
        assertTrue(event("throw n2 during deliver n1 -> n2 A #1").concerns("n1"));
        assertFalse(event("command c1 -> n2 to n3").concerns("n3"));
        assertTrue(event("partition n1 | n2 n3").concerns("n3"));
        assertFalse(event("crash n12").concerns("n1"));
        assertTrue(event("fire n4/x T #1").concerns("n4"));
    }
}
