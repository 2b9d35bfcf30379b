package dev.heddle.akka.actor;

import static dev.heddle.akka.actor.ExplanationAdvice.isWanted;

import akka.actor.ActorRef;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The notes about streams and their elements. Nothing is recorded unless an execution is being explained. */
public final class StreamAdvice {
    /** Matches the events with which streams join and leave a hub. The groups are the hub and the event. */
    private static final Pattern HUB_EVENT = Pattern.compile(
            ".*\\.stream\\.scaladsl\\.(\\w+Hub)\\$.*?(RegistrationPending|Initialize|UnRegister|HubCompleted)\\$?");

    private StreamAdvice() {}

    /** Called when an element is offered to a stream's queue. Libraries have queues of their own, which say little. */
    public static void onOffer(Object element) {
        Optional<String> text = elementText(element);
        if (text.isEmpty()) {
            return;
        }
        boolean isByApplication = !StepNotes.current().site().location().isEmpty();
        if (isByApplication) {
            StepNotes.note(Note.Kind.ACTION, () -> Clause.of("sends %s into a stream", text.get()));
        }
    }

    /** Called before a message reaches a function that poses as an actor, as the source of a stream does. */
    public static void beforeTellToFunction(ActorRef function, Object message) {
        if (isWanted() && Carrier.withoutEffect(() -> function.path().toString().contains("StreamSupervisor"))) {
            onOffer(message);
        }
    }

    /** Called when a queue has answered an offer at once. */
    public static void onOfferResult(Object element, Object result) {
        if (isWanted() && !Texts.kind(result).equals("Enqueued")) {
            elementText(element).ifPresent(text -> StepNotes.note(Note.Kind.LOSS,
                    () -> Clause.of("has %s refused by the stream (%s)", text, Texts.kind(result))));
        }
    }

    /** Called when an element enters a stream's buffer. It may be dropped there, or be left when the stream ends. */
    public static void onBuffer(Object buffer, Object element) {
        elementText(element).ifPresent(text -> expectEmission(buffer, element, text, "stream"));
    }

    /** Called when a producer hands an event to a {@code MergeHub}. An element then waits in the hub's buffer. */
    public static void onMergeHubEvent(Object hub, Object event) {
        if (isWanted() && event.getClass().getName().endsWith("$Element")) {
            elementText(Carrier.withoutEffect(() -> Internals.read(event, "elem")))
                    .ifPresent(text -> expectEmission(hub, event, text, "MergeHub"));
        }
    }

    private static void expectEmission(Object buffer, Object entry, String text, String owner) {
        String ifUnmet = "puts %s into a " + owner + "'s buffer, which never passes it on";
        StepNotes.current().expect(buffer, entry, Clause.of(Clause.Type.BUFFERED, ifUnmet, text), Note.Site.NONE);
    }

    /** Called after {@code filter} or {@code collect} has looked at an element. */
    public static void afterFilter(Object element, boolean isDropped) {
        if (isDropped) {
            elementText(element).ifPresent(
                    text -> StepNotes.note(Note.Kind.ACTION, () -> Clause.of("filters %s out of its stream", text)));
        }
    }

    /** Called when an element leaves a stream's buffer for the next stage. */
    public static void onEmit(Object buffer, Object element) {
        if (StepNotes.current() != null) {
            StepNotes.current().complete(buffer, element);
        }
    }

    /** Called before a kill switch completes its streams. */
    public static void beforeKillSwitch() {
        if (isWanted() && StepNotes.current().site().callee().equals("shutdown")) {
            StepNotes.current().add(Note.Kind.ACTION, Clause.of("stops a stream with its kill switch"), "");
        }
    }

    /** Called before a stage handles an event from outside of its stream. Streams that share a hub race by these. */
    public static void beforeStageEvent(Object event) {
        if (event == null || !isWanted()) {
            return;
        }
        Matcher name = HUB_EVENT.matcher(event.getClass().getName());
        if (name.matches()) {
            String numbers = Carrier.withoutEffect(() -> numbersIn(event));
            StepNotes.current().add(Note.Kind.ACTION,
                    Clause.of("handles the %s's %s%s", name.group(1), name.group(2), numbers), name.group(1));
        }
    }

    /** Returns the ids and offsets of a case class with their names, as in {@code (id=1)}, or an empty string. */
    private static String numbersIn(Object event) {
        StringJoiner numbers = new StringJoiner(", ", "(", ")").setEmptyValue("");
        Stream.of(event.getClass().getDeclaredFields()).filter(field -> field.getType().isPrimitive())
                .map(Field::getName).forEach(name -> numbers.add(name + "=" + Internals.read(event, name)));
        return numbers.toString();
    }

    /** Returns the text of a stream's element, if notes are enabled and the element is the application's. */
    private static Optional<String> elementText(Object element) {
        if (element == null || !isWanted()) {
            return Optional.empty();
        }
        Texts texts = ActorHost.current().texts();
        boolean isFrame = element.getClass().getName().contains(".ws.TextMessage");
        if (isFrame && Carrier.withoutEffect(() -> hasStream(element))) {
            return Optional.of("a streamed (not strict) TextMessage");
        }
        return Carrier.withoutEffect(() -> {
            if (!isFrame && !Texts.isOwn(element)) {
                return Optional.empty();
            }
            return Optional.of(Excerpt.ofValue(texts.text(texts.state(element))));
        });
    }

    private static boolean hasStream(Object message) {
        return Stream.of(message.getClass().getDeclaredFields())
                .anyMatch(field -> field.getType().getName().endsWith("dsl.Source"));
    }

    /** Called when a stream's buffer is full and drops elements. */
    public static void onOverflow(Object strategy) {
        StepNotes.note(Note.Kind.LOSS,
                () -> Clause.of("drops an element because a stream buffer is full (%s)", Texts.kind(strategy)));
    }
}
