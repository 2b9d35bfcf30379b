package dev.heddle.report.explanation;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.minimizer.EventShape;
import java.util.regex.Pattern;

/** The short forms in which explanations show names, messages and durations. */
public final class ShortForms {
    private static final int MAX_SENT_LENGTH = 60;
    /** Matches the package and the outer classes in a class name. */
    private static final Pattern QUALIFIER = Pattern.compile("\\b([a-z]\\w*\\.){2,}(\\w+\\$)*(?=[A-Z]\\w*[\\[({:])");
    /** Matches the address of a process. The group is its host. */
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.])[\\w.]+://[\\w-]+@([\\w.-]+):\\d+");
    /** Matches the part of a name that only identifies a node's internal machinery. */
    private static final Pattern MACHINERY =
            Pattern.compile("/(tcp-\\d|IO-TCP|Materializers/|StreamSupervisor-|kafka-\\S*thread|\\S*io\\.pinned).*");

    private ShortForms() {}

    static boolean isMachinery(Handover handover) {
        return MACHINERY.matcher(handover.owner()).find()
                || handover instanceof Deliver deliver && deliver.message().from().contains("/tcp-");
    }

    /** Returns the name that explanations use for an actor or thread in a schedule. */
    public static String name(String owner) {
        return TestProgram.isTestThread(owner) ? "the test" : MACHINERY.matcher(owner).replaceFirst("")
                .replaceFirst("^" + TestProgram.NODE + "/user$", "the guardian")
                .replaceFirst("^" + TestProgram.NODE + "/", "")
                .replaceFirst("(.*)/~flow.*", "a stream of $1").replaceFirst("[^/]*\\.([\\w-]*dispatcher-\\d+)$", "$1");
    }

    /** Returns the text of a message, or only its kind if the text is long. The receiver's step shows the full text. */
    static String brief(String text) {
        return text.length() <= MAX_SENT_LENGTH || !text.matches("(?s)\\w+ ?[({\\[].*")
                ? Excerpt.ofValue(text)
                : EventShape.kind(text);
    }

    /** Returns a duration without the few milliseconds that a scheduler adds to a long one. */
    static String duration(long nanos) {
        long unit = nanos >= 1_000_000_000 ? 50_000_000 : nanos >= 1_000_000 ? 1_000_000 : 1_000;
        long rounded = nanos / unit * unit;
        return rounded >= 1_000_000_000 ? Form.seconds(rounded) : Form.seconds(rounded * 1000).replace("s", "ms");
    }

    /** Returns a string on one line, with packages removed and addresses replaced by node names. */
    static String plain(String text) {
        return ADDRESS.matcher(QUALIFIER.matcher(text).replaceAll("")).replaceAll("$1")
                .replaceAll("UniqueAddress\\(([^,]+),-?\\d+\\)", "$1").replaceAll("\\s+", " ");
    }
}
