package dev.heddle.conformance.akka.semantics;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;
import static dev.heddle.conformance.akka.Reactions.valueOrFailure;
import static dev.heddle.conformance.akka.semantics.Races.notBefore;
import static dev.heddle.conformance.akka.semantics.Races.sleepUpTo;
import static dev.heddle.conformance.akka.semantics.Races.unchecked;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.Props;
import akka.actor.TimerScheduler;
import akka.pattern.Patterns;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.function.Consumer;

/** Akka's scheduler, whose tick is 10 ms, and actor timers. */
final class Scheduling {
    private static final Duration TICK = Duration.ofMillis(10);
    /** A delay long enough for a one-tick timer to fire, unless the machine is very busy. */
    private static final int SOME_TICKS_MILLIS = 50;

    private Scheduling() {}

    private static Cancellable schedule(Host host, Duration delay, ActorRef receiver, Object message) {
        return host.system().scheduler()
                .scheduleOnce(delay, receiver, message, host.system().dispatcher(), ActorRef.noSender());
    }

    @Allows("on time")
    static Object roundedUpToTick(Host host) throws Exception {
        Events events = new Events();
        long startNanos = System.nanoTime();
        schedule(host, Duration.ofMillis(1), host.actor(events.recorder()), "fired");
        events.next();
        return notBefore(TICK.toMillis(), startNanos);
    }

    @Allows({"fast slow", "slow fast"})
    static Object withinOneTick(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        schedule(host, Duration.ofMillis(5), receiver, "slow");
        schedule(host, Duration.ofMillis(1), receiver, "fast");
        return events.inOrder(2);
    }

    @Allows("fast slow")
    static Object farApart(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(events.recorder());
        schedule(host, Duration.ofMillis(500), receiver, "slow");
        schedule(host, TICK, receiver, "fast");
        return events.inOrder(2);
    }

    /** The scheduler sees a new timer at its next tick, and rounds up again. So 10 ms becomes 20 to 30 ms. */
    @Allows({"sleep timer", "timer sleep"})
    static Object timerOrLongerSleep(Host host) throws Exception {
        Events events = new Events();
        schedule(host, TICK, host.actor(events.recorder()), "timer");
        Thread.sleep(25);
        events.add("sleep");
        return events.inOrder(2);
    }

    @Allows({"answer", "AskTimeoutException"})
    static Object answerOrTimeout(Host host) throws Exception {
        return valueOrFailure(Patterns.ask(host.actor((context, message) -> {
            sleepUpTo(SOME_TICKS_MILLIS);
            reply(context, "answer");
        }), "question", TICK));
    }

    @Allows({"ReceiveTimeout", "message"})
    static Object messageOrReceiveTimeout(Host host) throws Exception {
        Events events = new Events();
        ActorRef receiver = host.actor(setup(context -> {
            context.setReceiveTimeout(TICK);
            return (own, message) -> events.add(message);
        }));
        sleepUpTo(SOME_TICKS_MILLIS);
        tell(receiver, "message");
        return events.next();
    }

    /**
     * The message arrives if and only if {@code cancel} returns false, even if the actor has not received it by then.
     */
    @Allows({"false fired", "true nothing"})
    static Object lateCancellation(Host host) throws Exception {
        Events events = new Events();
        tell(host.actor((context, message) -> {
            if (message.equals("go")) {
                Cancellable timer = schedule(host, TICK, context.getSelf(), "fired");
                sleepUpTo(SOME_TICKS_MILLIS);
                events.add(timer.cancel());
                schedule(host, Duration.ofMillis(300), context.getSelf(), "nothing");
            } else {
                events.add(message);
            }
        }), "go");
        return events.inOrder(2);
    }

    /** An actor that sets the timer "key", waits until its message is in the mailbox, and then runs an action. */
    private static final class Dawdler extends AbstractActorWithTimers {
        private final Events events;
        private final Consumer<TimerScheduler> afterwards;

        Dawdler(Events events, Consumer<TimerScheduler> afterwards) {
            this.events = events;
            this.afterwards = afterwards;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("go", go -> {
                getTimers().startSingleTimer("key", "old", TICK);
                Thread.sleep(SOME_TICKS_MILLIS);
                afterwards.accept(getTimers());
            }).matchAny(events::add).build();
        }
    }

    private static Object firstMessage(Host host, Consumer<TimerScheduler> afterwards) throws Exception {
        Events events = new Events();
        ActorRef dawdler = host.actor(Props.create(Dawdler.class, () -> new Dawdler(events, afterwards)));
        tell(dawdler, "go");
        schedule(host, Duration.ofMillis(2 * SOME_TICKS_MILLIS), dawdler, "nothing");
        return events.next();
    }

    @Allows("nothing")
    static Object keyedTimerCancelledLate(Host host) throws Exception {
        return firstMessage(host, timers -> timers.cancel("key"));
    }

    @Allows("nothing")
    static Object keyedTimerReplacedLate(Host host) throws Exception {
        return firstMessage(host, timers -> timers.startSingleTimer("key", "new", PATIENCE));
    }

    @Allows(value = "nothing", throwsOnPurpose = true)
    static Object keyedTimerEndsAtRestart(Host host) throws Exception {
        return firstMessage(host, timers -> {
            throw new IllegalStateException("on purpose");
        });
    }

    /** Scheduler ticks pile up in the mailbox of a busy actor, ahead of a later message. */
    @Allows("tick tick tick")
    static Object ticksPileUp(Host host) throws Exception {
        Events events = new Events();
        host.actor(setup(context -> {
            host.system().scheduler().scheduleAtFixedRate(
                    TICK, TICK, context.getSelf(), "tick", context.getDispatcher(), ActorRef.noSender());
            unchecked(() -> Thread.sleep(500)).run();
            tell(context.getSelf(), "awake");
            return (own, message) -> events.add(message);
        }));
        return events.inOrder(3);
    }
}
