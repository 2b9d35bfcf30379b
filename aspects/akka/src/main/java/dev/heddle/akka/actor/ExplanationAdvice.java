package dev.heddle.akka.actor;

import akka.actor.ActorCell;
import akka.actor.ActorSystemImpl;
import akka.actor.AllDeadLetters;
import akka.actor.Dropped;
import akka.actor.UnhandledMessage;
import akka.actor.typed.scaladsl.StashBuffer;
import akka.dispatch.Envelope;
import akka.pattern.PromiseActorRef;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import dev.heddle.akka.internal.PersistenceMessages;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The methods called by the explanation advice. They do nothing unless an execution is being explained. */
public final class ExplanationAdvice {
    private static final Pattern DURATION =
            Pattern.compile("\\d+(\\.\\d+)? ?(ms|millis|(milli)?seconds?|s|m|minutes?|h|hours?)");

    private static final Pattern ASKS = Pattern.compile("(ask|\\$qmark).*");

    private ExplanationAdvice() {}

    static boolean isWanted() {
        return StepNotes.current() != null && ActorHost.current() != null;
    }

    private static boolean isInApplication() {
        return isWanted() && Activity.current().actor() != null && Activity.current().actor().isApplication();
    }

    private static void note(Note.Kind kind, Function<Texts, Clause> clause) {
        Texts texts = ActorHost.current().texts();
        StepNotes.note(kind, () -> Carrier.withoutEffect(() -> clause.apply(texts)));
    }

    /** Called when a handler begins or ends. A test kit's actors run within the handlers of their callers. */
    static void onActorSwitch() {
        StepNotes notes = StepNotes.current();
        if (notes != null && SimulatedThread.currentOwner() != null) {
            Note note = new Note(Note.Kind.ACTOR, Clause.NONE, SimulatedThread.currentOwner().name(), Note.Site.NONE);
            notes.addLazily(() -> note);
        }
    }

    /** Called when an exception escapes from an actor in a test, which is not in itself a violation. */
    static void onException(Throwable thrown) {
        if (isWanted()) {
            note(Note.Kind.LOSS,
                    texts -> Clause.of(Clause.Type.EXCEPTION, "throws %s", texts.normalize(StableText.of(thrown))));
        }
    }

    /** Called before an event is published. The event may report a lost message. */
    public static void beforePublish(Object event) {
        if (!(event instanceof AllDeadLetters dead) || !isWanted() || dead.message() == null) {
            return;
        }
        Object message = dead instanceof Dropped ? PersistenceMessages.command(dead.message()) : dead.message();
        if (Texts.isOwn(message)) {
            note(Note.Kind.LOSS, texts -> describe(dead, texts.text(texts.state(message)),
                    texts.normalize(dead.recipient() == null ? "" : dead.recipient().path().toString())));
        }
    }

    private static Clause describe(AllDeadLetters dead, String message, String receiver) {
        if (dead instanceof UnhandledMessage) {
            return Clause.of("has no handler for %s", message);
        } else if (dead instanceof Dropped dropped) {
            return Clause.of("drops %s (%s)", message, dropped.reason());
        }
        return receiver.endsWith("deadLetters")
                ? Clause.of(Clause.Type.DEAD_LETTER, "sends %s to dead letters", message)
                : Clause.of(Clause.Type.DEAD_LETTER, "loses %s as a dead letter to %s", message, receiver);
    }

    /** Called before an ask receives its reply. */
    public static void beforeReply(Object message) {
        if (message != null && isWanted()
                && (!Texts.isInternal(message) || message.getClass().getName().contains(".Status"))) {
            note(Note.Kind.ACTION,
                    texts -> Clause.of(Clause.Type.REPLY, "replies %s", texts.text(texts.state(message))));
        }
    }

    /** Called when an ask begins. */
    public static void onAsk(PromiseActorRef ask) {
        StepNotes notes = StepNotes.current();
        if (notes != null && ASKS.matcher(notes.site().callee()).matches()) {
            notes.expect(ask, null, Clause.of("never gets a reply to its ask"), notes.site());
        }
    }

    /** Called when a reply reaches an ask. It becomes a dead letter if the ask has timed out. */
    public static void onAskReply(PromiseActorRef ask) {
        if (StepNotes.current() != null && !Carrier.withoutEffect(() -> ask.result().isCompleted())) {
            StepNotes.current().complete(ask, null);
        }
    }

    /** Called after a classic actor has stashed its current message. */
    public static void afterStash() {
        ActorCell cell = isInApplication() ? Activity.current().actor().cell() : null;
        if (cell != null && cell.currentMessage() != null) {
            noteStashed(cell, cell.currentMessage(), "never handles the stashed %s");
        }
    }

    /** Called before an actor handles a message, which may come from a classic stash. */
    static void beforeReceive(ActorCell cell) {
        if (StepNotes.current() != null && cell.currentMessage() != null) {
            if (StepNotes.current().complete(cell, cell.currentMessage())) {
                stashedText(cell.currentMessage())
                        .ifPresent(text -> noteAction(Clause.Type.UNSTASH, "takes %s from its stash",
                                Excerpt.ofValue(text)));
            }
            if (cell.currentMessage().message().getClass().getName().endsWith("$WriteMessagesFailed")) {
                // The actor stops only at a second message, and may handle commands until then.
                StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("gets WriteMessagesFailed, and has not stopped yet"));
            }
            long last = PersistenceMessages.lastRecovered(cell.currentMessage().message());
            if (last > 0) {
                noteAction(Clause.Type.RECOVERY, "recovers up to event %s of its journal", last);
            }
        }
    }

    /** Called after a typed actor has stashed a message. */
    public static void afterStash(Object buffer, Object message) {
        if (isInApplication()) {
            noteStashed(buffer, message, "never unstashes %s");
        }
    }

    private static void noteStashed(Object stash, Object entry, String ifForever) {
        stashedText(entry).ifPresentOrElse(text -> {
            noteAction(Clause.Type.STASH, "stashes %s", Excerpt.ofValue(text));
            StepNotes.current().expect(stash, entry, Clause.of(ifForever, text), StepNotes.current().site());
        }, () -> noteAction(Clause.Type.OTHER, "stashes a message"));
    }

    /** Returns the text of a stash entry if it is the application's message. A classic stash holds envelopes. */
    private static Optional<String> stashedText(Object entry) {
        Object message = entry instanceof Envelope envelope ? envelope.message() : entry;
        Texts texts = ActorHost.current().texts();
        return Carrier.withoutEffect(() -> Optional.ofNullable(PersistenceMessages.command(message))
                .filter(Texts::isOwn).map(command -> texts.text(texts.state(command))));
    }

    /** Called before a typed stash gives up its first message. */
    public static void beforeUnstash(Object buffer) {
        if (StepNotes.current() != null) {
            StepNotes.current().complete(buffer, Carrier.withoutEffect(((StashBuffer<?>) buffer)::head));
            noteAction(Clause.Type.CALL, "takes messages from its stash");
        }
    }

    /** Called when supervision begins to restart the running actor. */
    public static void onRestart(Throwable cause) {
        if (isInApplication()) {
            note(Note.Kind.SETBACK, texts -> Clause.of(Clause.Type.RESTART,
                    "is being restarted by its supervisor because of %s",
                    Excerpt.ofValue(texts.normalize(StableText.of(cause)))));
        }
    }

    /** Called if a typed supervisor throws while it prepares a restart. */
    public static void onFailedRestart(Throwable thrown) {
        if (isInApplication()) {
            StepNotes.current().retract(Clause.Type.RESTART);
            note(Note.Kind.LOSS, texts -> Clause.of(Clause.Type.EXCEPTION,
                    "is not restarted, because its supervisor throws %s",
                    Excerpt.ofValue(texts.normalize(StableText.of(thrown)))));
        }
    }

    /** Called before a classic actor changes its behavior. */
    public static void beforeBecome() {
        if (isInApplication() && StepNotes.current().site().callee().equals("become")) {
            StepNotes.current().add(Note.Kind.ACTION, Clause.of("switches its behavior"), "");
        }
    }

    /** Called when the running actor begins to watch another. */
    static void onWatch(String name) {
        if (isInApplication() && StepNotes.current().site().callee().startsWith("watch")) {
            noteAction(Clause.Type.CALL, "watches %s", name);
        }
    }

    /** Called when a snapshot store has loaded the running actor's state. */
    public static void onSnapshotLoaded(Object state) {
        if (isInApplication()) {
            note(Note.Kind.CHANGE, texts -> Clause.of(Clause.Type.RECOVERY, "loads a snapshot with the state %s",
                    Excerpt.ofValue(texts.text(texts.state(state)))));
        }
    }

    /** Called before an actor terminates. A parent first waits for its children. */
    public static void beforeStop(Object cell) {
        if (isInApplication()) {
            boolean waits = Carrier.withoutEffect(() -> ((ActorCell) cell).getChildren().iterator().hasNext());
            noteAction(Clause.Type.STOP, waits ? "stops its children before itself" : "stops");
        }
    }

    /** Records an action that matters only if the running actor belongs to the application. */
    static void noteAction(Clause.Type type, String template, Object... arguments) {
        if (isInApplication()) {
            StepNotes.note(Note.Kind.ACTION, () -> Clause.of(type, template, arguments));
        }
    }

    /**
     * Records that a duration was read. Returns the value that the reader sees, which is increased if the explanation
     * is testing whether this setting matters.
     */
    public static ConfigValue onSettingRead(String path, ConfigValue value) {
        if (value.valueType() != ConfigValueType.STRING || !isWanted()
                || !DURATION.matcher((String) value.unwrapped()).matches()) {
            return value;
        }
        StepNotes notes = StepNotes.current();
        ActorSystemImpl system = ActorHost.current().system();
        return Carrier.withoutEffect(() -> {
            long nanos = value.atKey("value").getDuration("value").toNanos();
            String name = Stream.ofNullable(system == null ? null : system.settings())
                    .flatMap(settings -> paths(settings.config().root(), value).stream()).map(full -> full.substring(1))
                    .filter(full -> full.endsWith(path)).sorted().findFirst().orElse(path);
            if (!name.contains(".")) {
                // The last path segment alone is not enough to identify a setting.
                return value;
            }
            boolean isDefault = value.origin().description().contains("reference.conf");
            notes.add(isDefault ? Note.Kind.DEFAULT_SETTING : Note.Kind.SETTING, Clause.value(nanos), name);
            return notes.isProlonged(name)
                    ? ConfigValueFactory.fromAnyRef(nanos * StepNotes.PROLONGATION / 1_000_000 + " ms")
                    : value;
        });
    }

    /**
     * Returns the paths of a value, each with a leading dot. Code that reads a setting usually knows only the end of
     * its path.
     */
    private static List<String> paths(ConfigValue within, ConfigValue value) {
        if (!(within instanceof ConfigObject object)) {
            return within == value ? List.of("") : List.of();
        }
        // A cluster's start visits millions of values, which would take seconds with streams.
        List<String> paths = new ArrayList<>();
        for (String key : object.keySet()) {
            ConfigValue child = object.get(key);
            if (child == value || child instanceof ConfigObject) {
                for (String rest : paths(child, value)) {
                    paths.add("." + key + rest);
                }
            }
        }
        return paths;
    }
}
