package dev.heddle.report.explanation;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.minimizer.EventShape;
import java.util.regex.Pattern;

/** The short forms in which explanations show names, messages and durations. */
public final class ShortForms {
    private static final int MAX_SENT_LENGTH = 60;
    private static final int MAX_EXAMINED_LENGTH = 4_000;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long MILLISECOND_NANOS = 1_000_000;
    private static final long MICROSECOND_NANOS = 1_000;
    /** Matches the package and the outer classes in a class name. */
    private static final Pattern QUALIFIER = Pattern.compile("\\b([a-z]\\w*\\.){2,}(\\w+\\$)*(?=[A-Z]\\w*[\\[({:])");
    /** Matches the address of a process. The group is its host. */
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.])[\\w.]+://[\\w-]+@([\\w.-]+):\\d+");
    /** Matches the part of a name that only identifies a node's internal machinery. */
    private static final Pattern MACHINERY =
            Pattern.compile("/(tcp-\\d|IO-TCP|Materializers/|StreamSupervisor-|kafka-\\S*thread|\\S*io\\.pinned).*");
    /** Matches the name of a dispatcher's thread. The group omits the actor system and the configuration path. */
    private static final Pattern DISPATCHER = Pattern.compile("(?<![^/])[^/]*\\.([\\w-]*dispatcher-\\d+)$");
    private static final Pattern UNIQUE_ADDRESS = Pattern.compile("UniqueAddress\\(([^,]+),-?\\d+\\)");
    private static final Pattern NUMBER = Pattern.compile("\\b[-\\da-f]{32,}|(?=\\d)(?<!status=|HTTP |\\d)\\d+");
    /** Matches the temporary actor of an ask, and the advice in its timeout's message. */
    private static final Pattern ASK_DETAIL = Pattern.compile(", replyTo=[\\w/-]*ask\\b|\\[replyTo=[\\w/-]*ask]"
            + "|\\. A typical reason for `AskTimeoutException`[^.]*\\.");
    /** Matches an HTML page, such as a framework's error page. The group is its title. */
    private static final Pattern PAGE = Pattern.compile("(?is)<!doctype html.*?<title>([^<]*)</title>.*?</html>");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");
    private static final String IN_TEST = TestNode.NAME + "/";

    private ShortForms() {}

    static boolean isMachinery(Handover handover) {
        return MACHINERY.matcher(handover.owner()).find()
                || (handover instanceof Deliver deliver && deliver.message().from().contains("/tcp-"));
    }

    /** Returns the name that explanations use for an actor or thread in a schedule. */
    public static String name(String owner) {
        if (TestNode.isTestThread(owner)) {
            return "the test";
        }
        String name = MACHINERY.matcher(owner).replaceFirst("");
        if (name.equals(IN_TEST + "user")) {
            return "the guardian";
        }
        if (name.startsWith(IN_TEST)) {
            name = name.substring(IN_TEST.length());
        }
        return name.contains("dispatcher-") ? DISPATCHER.matcher(name).replaceFirst("$1") : name;
    }

    /** Returns the name of a stream or library thread that runs application code, as distinct from its node's. */
    static String uniqueName(String owner) {
        return name(owner) + (MACHINERY.matcher(owner).find() ? owner.substring(owner.lastIndexOf('/')) : "");
    }

    /** Returns a name, or a description if it is the one that all asks of a node have in schedules. */
    static String describingAsks(String name) {
        return name.matches("[^/ ]+/ask") ? "an ask by " + Event.nodeOf(name) : name;
    }

    /** Returns a text without its numbers and generated ids. HTTP statuses stay. */
    static String template(String text) {
        return NUMBER.matcher(text).replaceAll("");
    }

    /** Returns the text of a message, or only its kind if the text is long. The receiver's step shows the full text. */
    static String brief(String text) {
        return text.length() <= MAX_SENT_LENGTH || !text.matches("(?s)\\w+ ?[({\\[].*")
                ? Excerpt.ofValue(text)
                : EventShape.kind(text);
    }

    /** Returns a duration without the few milliseconds that a scheduler adds to a long one. */
    static String duration(long nanos) {
        long unit = precisionNanos(nanos);
        long rounded = nanos / unit * unit;
        return rounded >= SECOND_NANOS ? Form.seconds(rounded) : Form.seconds(rounded * 1000).replace("s", "ms");
    }

    private static long precisionNanos(long nanos) {
        if (nanos >= SECOND_NANOS) {
            return 50 * MILLISECOND_NANOS;
        }
        return nanos >= MILLISECOND_NANOS ? MILLISECOND_NANOS : MICROSECOND_NANOS;
    }

    /** Returns the part of a message that explanations examine. It is far more than they show; a hash ends it. */
    static String examined(String message) {
        return message.length() <= MAX_EXAMINED_LENGTH ? message
                : message.substring(0, MAX_EXAMINED_LENGTH) + "…" + Integer.toUnsignedString(message.hashCode());
    }

    /** Returns a string on one line, with packages removed and addresses replaced by node names. */
    static String plain(String text) {
        String plain = QUALIFIER.matcher(ASK_DETAIL.matcher(text).replaceAll("")).replaceAll("");
        // These patterns are slow, and most texts cannot match them.
        if (plain.contains("<!")) {
            plain = PAGE.matcher(plain).replaceAll("<page: $1>");
        }
        if (plain.contains("://")) {
            plain = ADDRESS.matcher(plain).replaceAll("$1");
        }
        return WHITESPACE.matcher(UNIQUE_ADDRESS.matcher(plain).replaceAll("$1")).replaceAll(" ");
    }
}
