package dev.heddle.akka.actor;

import akka.actor.Dropped;
import akka.actor.typed.scaladsl.StashBuffer;
import dev.heddle.akka.internal.PersistenceMessages;
import dev.heddle.akka.text.Texts;
import dev.heddle.harness.world.FailureQuestions;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.load.Backlogs;
import dev.heddle.jvm.pool.QueueReports;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** The reports to {@link Backlogs} about stashes and stream buffers. They are made only for an explanation. */
public final class BacklogAdvice {
    private BacklogAdvice() {}

    /** Called after a classic actor has stashed its current message. */
    public static void stashes(Object stash) {
        if (isWanted() && Activity.current().actor() != null) {
            report(stash, () -> ((scala.collection.Seq<?>) call(stash, "$$theStash")).size(), "the stash of ",
                    Activity.current().actor().cell().currentMessage().message());
        }
    }

    /** Called after a typed actor has stashed a message. */
    public static void stashes(Object buffer, Object message) {
        if (isWanted()) {
            report(buffer, ((StashBuffer<?>) buffer)::size, "the stash of ", message);
        }
    }

    /** Called before an event is published. Akka reports in this way that a full stash drops a message. */
    public static void beforePublish(Object event) {
        if (!(event instanceof Dropped dropped) || !dropped.reason().startsWith("Stash")) {
            return;
        }
        Endpoint actor = SimulatedThread.currentOwner();
        if (actor != null) {
            Port port = SimulatedProcess.current().jvm().port();
            port.question(Carrier.withoutEffect(
                    () -> FailureQuestions.ofFullStash(actor.requireNode(), actor.name(), kindOf(dropped.message()))));
            port.backlogs().dropFrom("the stash of " + actor.name());
        }
    }

    /** Called after an element has entered a stream's buffer. */
    public static void buffers(Object buffer, Object element) {
        if (isWanted()) {
            report(buffer, () -> (Integer) call(buffer, "used"), "a stream buffer of ", element);
        }
    }

    private static boolean isWanted() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && thread.owner() != null
                && SimulatedProcess.of(thread).jvm().port().backlogs().areWanted();
    }

    private static void report(Object queue, IntSupplier size, String nameBeforeOwner, Object item) {
        SimulatedThread thread = SimulatedThread.current();
        SimulatedJvm jvm = SimulatedProcess.of(thread).jvm();
        Backlogs.Label label = Backlogs.Label.of(nameBeforeOwner + thread.owner().name());
        Backlogs.Source source = new Backlogs.Source(queue, QueueReports.observing(jvm, size), () -> label);
        Carrier.withoutEffect(() -> {
            jvm.port().backlogs().add(source, () -> kindOf(item));
            return null;
        });
    }

    /** Returns the name of a message's class, or the first word of a string. */
    static String kindOf(Object item) {
        Object message = Objects.requireNonNullElse(PersistenceMessages.command(item), item);
        String type = Texts.kind(message);
        return type != null ? type : message.toString().replaceFirst("(?s)\\P{L}.*", "");
    }

    /** Calls an accessor by the end of its name, because Scala prefixes a private one with its trait's package. */
    private static Object call(Object receiver, String nameEnd) {
        Method accessor = Stream.of(receiver.getClass().getMethods())
                .filter(method -> method.getName().endsWith(nameEnd) && method.getParameterCount() == 0).findFirst()
                .orElseThrow();
        try {
            return Internals.call(accessor, receiver, new Object[0]);
        } catch (Throwable thrown) {
            throw new IllegalStateException("cannot call " + accessor, thrown);
        }
    }
}
