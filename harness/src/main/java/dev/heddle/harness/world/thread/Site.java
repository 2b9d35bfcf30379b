package dev.heddle.harness.world.thread;

/**
 * The part of a {@link ChoicePoint} that is the same in all executions.
 *
 * @param location a source file and a line, such as {@code Cache.java:41}
 * @param variable the name of a field, or of a class whose instances are accessed; empty if unknown
 * @param granularity the granularity that adds this site
 */
public record Site(String location, String variable, boolean writes, Granularity granularity) {

    /** The variable of an access through a handle or an offset, which may be any field or element of its object. */
    public static final String ANY_FIELD = "*";

    /** The site of all steps. Two messages or timers race if they have the same receiver. */
    public static final Site STEP = new Site("", "", true, Granularity.SYNCHRONIZATION);
}
