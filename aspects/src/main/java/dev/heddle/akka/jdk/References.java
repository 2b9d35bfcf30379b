package dev.heddle.akka.jdk;

import dev.heddle.harness.fuzz.WallClock;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Replacements for method references such as {@code System::nanoTime} in a target. The JDK makes these calls, so they
 * cannot be advised. {@code dev.heddle.loading.MethodReferences} has the table of replaced methods.
 */
public final class References {
    private References() {}

    public static long nanoTime() {
        return Current.isControlled() ? Clocks.nanoTime() : WallClock.nanos();
    }

    public static long currentTimeMillis() {
        return systemUtc().millis();
    }

    public static Instant instant() {
        return systemUtc().instant();
    }

    public static LocalDate localDate() {
        return LocalDate.now(systemDefaultZone());
    }

    public static LocalTime localTime() {
        return LocalTime.now(systemDefaultZone());
    }

    public static LocalDateTime localDateTime() {
        return LocalDateTime.now(systemDefaultZone());
    }

    public static ZonedDateTime zonedDateTime() {
        return ZonedDateTime.now(systemDefaultZone());
    }

    public static OffsetDateTime offsetDateTime() {
        return OffsetDateTime.now(systemDefaultZone());
    }

    public static Clock systemUtc() {
        return Current.isControlled() ? Clocks.clock(null) : Clock.systemUTC();
    }

    public static Clock systemDefaultZone() {
        return Current.isControlled() ? Clocks.clock(null) : Clock.systemDefaultZone();
    }

    public static Date date() {
        return Current.isControlled() ? Clocks.date() : new Date();
    }

    public static double mathRandom() {
        return Generators.random().nextDouble();
    }

    public static UUID uuid() {
        return Current.isControlled() ? Generators.uuid() : UUID.randomUUID();
    }

    public static Random random() {
        return Generators.random();
    }

    public static SecureRandom secureRandom() {
        return Generators.secureRandom();
    }

    public static SplittableRandom splittableRandom() {
        return Current.isControlled() ? Generators.splittableRandom() : new SplittableRandom();
    }

    public static void exit(int status) {
        ProcessControl.refuse("System.exit(..)");
    }

    public static void exitRuntime(Runtime runtime, int status) {
        ProcessControl.refuse("Runtime.exit(..)");
    }

    public static void halt(Runtime runtime, int status) {
        ProcessControl.refuse("Runtime.halt(..)");
    }

    public static void interrupt(Thread thread) {
        if (thread == Thread.currentThread() || Current.isControlled()) {
            ProcessControl.refuse("Thread.interrupt()");
        }
        thread.interrupt();
    }

    public static void shuffle(List<?> list) {
        Collections.shuffle(list, Generators.random());
    }
}
