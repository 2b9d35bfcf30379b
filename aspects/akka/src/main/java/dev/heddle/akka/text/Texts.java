package dev.heddle.akka.text;

import akka.actor.FSM;
import akka.actor.ReceiveTimeout;
import akka.actor.TimerSchedulerImpl;
import dev.heddle.akka.internal.PersistenceMessages;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Field;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import scala.Function0;

/**
 * A renderer of messages and timers. Its output is the same in every run: it contains no uids, identity hashes or
 * lambda numbers.
 */
public final class Texts {
    private static final Pattern REFERENCE = Pattern.compile("Actor\\[(akka://[^\\]]*)\\]");
    private static final Pattern PATH = Pattern.compile("(akka://[^/\\s,;()\\[\\]#]*)(/[^\\s,;()\\[\\]#]*)?(#-?\\d+)?");
    private static final Pattern LAMBDA = Pattern.compile("\\$\\$Lambda[$/0-9a-zA-Z]*(@[0-9a-f]+)?");
    private static final String STATE_TIMEOUT = "akka.actor.FSM$TimeoutMarker";
    private static final String WRAPPER = "akka.actor.Scheduler$$anon$";
    private static final String ASK = "akka.pattern.PromiseActorRef$";
    /** The field in which a scheduler wrapper stores its function or message; null for other classes. */
    private static final ClassValue<Field> WRAPPED = new ClassValue<>() {
        @Override
        protected Field computeValue(Class<?> type) {
            return !type.getName().startsWith(WRAPPER) ? null : Stream.of(type.getDeclaredFields())
                    .filter(field -> field.getType() == Function0.class || field.getType() == Runnable.class
                            || field.getName().startsWith("message$"))
                    .findFirst().orElse(null);
        }
    };

    private final BinaryOperator<String> names;
    private final Function<Object, String> custom;
    private final Function<Object, List<Object>> corruptions;

    /**
     * @param names returns the name used in schedules for the two parts of a path, such as {@code akka://shop@n1:2551}
     *     and {@code /user/cart}
     * @param custom the scenario's function for rendering a message, or null
     * @param corruptions the scenario's function for generating variants of a message
     */
    public Texts(
            BinaryOperator<String> names, Function<Object, String> custom, Function<Object, List<Object>> corruptions) {
        this.names = names;
        this.custom = custom;
        this.corruptions = corruptions;
    }

    /** The result of the scenario's {@code messageText} for a mutable message, with a snapshot of the message. */
    private record CustomText(String text, Object snapshot) {}

    /**
     * Returns a snapshot of a message for {@link #text}, or the message itself if it is immutable. Removes Akka's
     * wrappers first.
     */
    public Object state(Object payload) {
        // Akka's wrappers are Scala classes, so Java records and enums can skip the lookups.
        Object sent = payload instanceof Record || payload instanceof Enum
                ? payload
                : PersistenceMessages.withoutEnvelope(Wrapping.sent(payload));
        Object state = ObjectText.capture(sent);
        return custom == null || state == sent ? state : new CustomText(custom(sent), state);
    }

    /** Returns true for Akka's own protocol messages, whose contents are not shown. */
    public static boolean isInternal(Object message) {
        return message.getClass().getName().startsWith("akka.") && !"ShardingEnvelope".equals(kind(message));
    }

    /** Returns true for an application message, even in one of Akka's wrappers. */
    public static boolean isOwn(Object payload) {
        return payload != null && !isInternal(PersistenceMessages.withoutEnvelope(Wrapping.sent(payload)));
    }

    /** Returns the text of a snapshot. */
    public String text(Object state) {
        if (state instanceof CustomText known) {
            return normalize(known.text());
        }
        return normalize(custom == null ? ObjectText.of(state) : custom(state));
    }

    /**
     * Returns the current text of a message if it differs from the snapshot, otherwise null.
     *
     * @param withinNode true if sender and receiver may share thread-safe objects
     */
    public String changed(Object state, Object payload, boolean withinNode) {
        Object present = state(payload);
        return ObjectText.differ(snapshot(state), snapshot(present), withinNode) ? text(present) : null;
    }

    private static Object snapshot(Object state) {
        return state instanceof CustomText known ? known.snapshot() : state;
    }

    private String custom(Object sent) {
        return Hooks.call("messageText", () -> custom.apply(sent));
    }

    /** Returns the variants of a message for the {@code corrupt} fault. Each keeps its Akka Typed adapter wrapper. */
    public List<Object> corruptions(Object payload) {
        return Hooks.required("the scenario's corruptions", () -> corruptions.apply(Wrapping.sent(payload))).stream()
                .map(other -> Wrapping.around(payload, other))
                .toList();
    }

    /** Returns the name of the timer that sends this message, as a snapshot for {@link #text}. */
    public Object timerName(Object message) {
        if (message instanceof TimerSchedulerImpl.TimerMsg own) {
            return own.key() instanceof Enum || own.key() instanceof String ? own.key() : state(own.key());
        } else if (message instanceof FSM.Timer fsm) {
            return fsm.name();
        } else if (message instanceof ReceiveTimeout) {
            return TimerKind.RECEIVE_TIMEOUT.label();
        }
        return message.getClass().getName().equals(STATE_TIMEOUT) ? "StateTimeout" : state(message);
    }

    /** Returns true for a timer message that Akka discards if the timer has been cancelled. */
    public static boolean isNumbered(Object message) {
        return message instanceof TimerSchedulerImpl.TimerMsg
                || message instanceof FSM.Timer
                || message.getClass().getName().equals(STATE_TIMEOUT);
    }

    /**
     * Returns the function that a timer runs, or the message that it sends. In some versions, Akka's scheduler wraps
     * them before they get here.
     */
    public static Object content(Object body) {
        Field wrapped = WRAPPED.get(body.getClass());
        Object inner = wrapped == null ? null : Internals.read(body, wrapped);
        return inner == null ? body : content(inner);
    }

    /** Returns true if the timer's body is an ask timeout. */
    public static boolean endsAsk(Class<?> body) {
        return body.getName().startsWith(ASK);
    }

    /** Returns the name of a timer that runs a function. */
    public String timer(Class<?> body) {
        String name = body.getName();
        if (endsAsk(body)) {
            return TimerKind.ASK_TIMEOUT.label();
        }
        int lambda = name.indexOf("$$Lambda");
        String type = lambda < 0 ? name : name.substring(0, lambda);
        String simple = type.substring(type.lastIndexOf('.') + 1);
        return lambda < 0 ? simple : simple + ".lambda";
    }

    /** Returns the simple name of a message's class, or null for strings and enums. */
    public static String kind(Object payload) {
        Object sent = Wrapping.sent(payload);
        if (sent == null || sent instanceof CharSequence || sent instanceof Enum<?>) {
            return null;
        }
        String name = sent.getClass().getSimpleName();
        int generated = name.indexOf('$');
        return generated > 0 ? name.substring(0, generated) : name;
    }

    /** Removes the parts of a string that differ between runs. */
    public String normalize(String text) {
        if (text == null) {
            return "null";
        }
        String result = text;
        if (text.contains("akka://")) {
            result = REFERENCE.matcher(result).replaceAll(m -> Matcher.quoteReplacement(m.group(1)));
            result = PATH.matcher(result).replaceAll(m -> Matcher.quoteReplacement(name(m.group(1), m.group(2))));
        }
        if (result.contains("$$Lambda")) {
            result = LAMBDA.matcher(result).replaceAll(Matcher.quoteReplacement(".lambda"));
        }
        return StableText.of(result);
    }

    private String name(String address, String path) {
        return names.apply(address, path == null ? "/" : path);
    }
}
