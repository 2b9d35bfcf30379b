package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clocks, generators and identities read by the target have the same values in every run. */
class OutsideTest {
    private static final String NANOS = "946684800000000000";

    /** A reading by the application itself takes one nanosecond. */
    private static final String NEXT_NANOS = "946684800000000001";

    private static final String MILLIS = "1767225600000";
    private static final String INSTANT = "2026-01-01T00:00:00Z";
    /** The values that do not depend on the seed: clocks at the beginning of an execution, and identities. */
    private static final Map<String, String> FIXED = Map.ofEntries(
            Map.entry("nanoTime", NEXT_NANOS),
            Map.entry("currentTimeMillis", MILLIS),
            Map.entry("Instant", INSTANT),
            Map.entry("InstantSource", INSTANT),
            Map.entry("Clock", INSTANT),
            Map.entry("Clock.tick", INSTANT),
            Map.entry("Clock.zone", INSTANT),
            Map.entry("Year", "2026"),
            Map.entry("JapaneseDate", "Japanese Reiwa 8-01-01"),
            Map.entry("LocalDate", "2026-01-01"),
            Map.entry("LocalDateTime", "2026-01-01T00:00"),
            Map.entry("ZonedDateTime", "2026-01-01T09:00+09:00[Asia/Tokyo]"),
            Map.entry("Date", MILLIS),
            Map.entry("Calendar", MILLIS),
            Map.entry("GregorianCalendar", MILLIS),
            Map.entry("GregorianCalendar.zone", MILLIS),
            Map.entry("Deadline", NANOS),
            Map.entry("Deadline.fromNow", NANOS),
            Map.entry("Deadline.timeLeft", "500"),
            Map.entry("Deadline.isOverdue", "true"),
            Map.entry("Deadline.hasTimeLeft", "false"),
            Map.entry("scala.Platform", MILLIS),
            Map.entry("stamp", MILLIS),
            Map.entry("::nanoTime", NEXT_NANOS),
            Map.entry("::currentTimeMillis", MILLIS),
            Map.entry("::Instant", INSTANT),
            Map.entry("::Clock", INSTANT),
            Map.entry("::Clock.zone", INSTANT),
            Map.entry("::LocalDate", "2026-01-01"),
            Map.entry("::LocalTime", "00:00"),
            Map.entry("::LocalDateTime", "2026-01-01T00:00"),
            Map.entry("::ZonedDateTime", "2026-01-01T00:00Z[UTC]"),
            Map.entry("::OffsetDateTime", "2026-01-01T00:00Z"),
            Map.entry("::Date", MILLIS));

    private static Rig rig;
    private static Rig fresh;

    @BeforeAll
    static void open() {
        rig = Rig.of("Outside", "ask");
        fresh = Rig.of("Outside", "ask", RunOptions.on(NetworkKind.FIFO).withFreshSystems(true));
    }

    @AfterAll
    static void close() {
        rig.close();
        fresh.close();
    }

    private static String ask(Rig rig, long seed, String source) {
        return rig.run(Script.start().seed(seed).command(source)).responses().get(0);
    }

    @ParameterizedTest
    @MethodSource("dev.heddle.scenarios.Outside#names")
    void valuesFollowFromTheSeed(String source) {
        String value = ask(rig, 5, source);
        assertEquals(value, ask(rig, 5, source), "in a reused system");
        assertEquals(value, ask(fresh, 5, source), "in a new system");
        if (FIXED.containsKey(source)) {
            assertEquals(FIXED.get(source), value);
        } else {
            assertNotEquals(value, ask(rig, 6, source), "for another seed");
        }
    }

    @Test
    void creatingAnExtensionDrawsFromNoNode() {
        String whenItWasCreated = ask(rig, 5, "extension");
        assertEquals(whenItWasCreated, ask(rig, 5, "extension"));
    }

    @Test
    void uidsFollowFromTheSeedAndTheUidOfANodeIsConstant() {
        String first = ask(rig, 5, "uids");
        assertEquals(first, ask(rig, 5, "uids"));
        String other = ask(rig, 6, "uids");
        assertNotEquals(first, other);
        assertEquals(first.split(" ")[1], other.split(" ")[1]);
    }
}
