package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A preemption: the next time that an actor, one of its tasks or a thread reaches a source location, it pauses there
 * briefly while others run.
 *
 * @param location a source file and a line, such as {@code Cache.java:41}; see {@link Depth} for other forms
 * @param occurrence 1 for the next operation on that line, 2 for the one after it, and so on
 * @param steps in simulated time, the number of steps on the same node after which the code resumes at the latest; 0
 *     to resume only after the usual time
 * @param nanos in simulated time, the length of the preemption; 0 for the usual time, which depends on the location
 * @param point the operation, by which a replay finds it after its line has moved
 */
public record Preempt(String owner, String location, int occurrence, int steps, long nanos, CodePoint point)
        implements Event.External, Action {
    public static final Verb VERB = new Verb("preempt n1/cache at Cache.java:41", Preempt::read);

    private static final String ANY_OWNER = "/*";
    private static final Pattern WORDS = Pattern.compile("(?<place>\\S+ at \\S+(?: #\\S*)?)"
            + "(?: for (?<steps>\\S+) steps?)?(?: lasting (?<length>\\S+))?(?<point>.*)");

    public Preempt(String owner, String location, int occurrence) {
        this(owner, location, occurrence, 0);
    }

    public Preempt(String owner, String location, int occurrence, int steps) {
        this(owner, location, occurrence, steps, 0, CodePoint.UNKNOWN);
    }

    private static Preempt read(Form form, String rest) {
        Matcher words = WORDS.matcher(rest);
        if (!words.matches()) {
            throw form.mismatch();
        }
        Preempt place = readPoint(form, words.group("place"));
        int steps = words.group("steps") == null ? 0 : form.number(words.group("steps"));
        long nanos = words.group("length") == null ? 0 : form.nanos(words.group("length"));
        return new Preempt(place.owner, place.location, place.occurrence, steps, nanos,
                CodePoint.parse(form, words.group("point")));
    }

    static Preempt readPoint(Form form, String rest) {
        String[] words = rest.split(" ");
        boolean numbered = words.length == 4 && words[3].startsWith("#");
        boolean hasAllWords = words.length == 3 || numbered;
        if (!hasAllWords || !words[1].equals("at")) {
            throw form.mismatch();
        }
        return new Preempt(form.name(words[0]), words[2], numbered ? form.number(words[3].substring(1)) : 1);
    }

    public Preempt withSteps(int limit) {
        return new Preempt(owner, location, occurrence, limit, nanos, point);
    }

    public Preempt lasting(long lengthNanos) {
        return new Preempt(owner, location, occurrence, steps, lengthNanos, point);
    }

    /** Returns this preemption for the first actor or thread of its node that gets there. */
    public Preempt ofAnyOwner() {
        return new Preempt(Event.nodeOf(owner) + ANY_OWNER, location, occurrence, steps, nanos, point);
    }

    /** Returns true if an actor or a thread counts towards this preemption. */
    public boolean appliesTo(String name) {
        return owner.equals(name) || (owner.endsWith(ANY_OWNER) && Event.nodeOf(owner).equals(Event.nodeOf(name)));
    }

    public Preempt at(CodePoint operation) {
        return new Preempt(owner, location, occurrence, steps, nanos, operation);
    }

    @Override
    public String line() {
        return "preempt " + owner + " at " + location + (occurrence == 1 ? "" : " #" + occurrence)
                + (steps == 0 ? "" : " for " + steps + stepOrSteps())
                + (nanos == 0 ? "" : " lasting " + Form.seconds(nanos)) + point.suffix();
    }

    private String stepOrSteps() {
        return steps == 1 ? " step" : " steps";
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return owner + " will be preempted at " + location;
    }

    @Override
    public List<String> nodes() {
        return List.of(Event.nodeOf(owner));
    }

    @Override
    public boolean faultFree() {
        return true;
    }

    /**
     * Returns the preemption without its step limit, and at earlier occurrences. With the latter, a schedule needs
     * fewer steps that merely pass through the location. An earlier operation may be another access.
     */
    @Override
    public List<Event> milderForms() {
        Stream<Event> sooner = IntStream.of(occurrence - 1, occurrence / 2, 1).distinct()
                .filter(earlier -> earlier >= 1 && earlier < occurrence)
                .mapToObj(earlier -> new Preempt(owner, location, earlier, steps, nanos, point.withoutAccess()));
        return Stream.concat(Stream.ofNullable(steps == 0 ? null : withSteps(0)), sooner).toList();
    }

    @Override
    public Event toEvent() {
        return this;
    }
}
