package dev.heddle.conformance.akka;

import akka.actor.AbstractActor;
import akka.actor.AbstractActor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Classic actors written as lambdas, and helpers that wait for actors. */
public final class Reactions {
    /** The timeout for anything that is expected to happen. It is long enough for a busy machine. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private Reactions() {}

    /** The handler for all of an actor's messages. */
    public interface Handler {
        void handle(ActorContext context, Object message) throws Exception;
    }

    /** The constructor of an actor, which runs at each start and restart. */
    public interface Start {
        Handler start(ActorContext context);
    }

    private static final class LambdaActor extends AbstractActor {
        private final Handler handler;

        LambdaActor(Start start) {
            handler = start.start(getContext());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> handler.handle(getContext(), message)).build();
        }
    }

    public static Props props(Handler handler) {
        return setup(context -> handler);
    }

    public static Props setup(Start start) {
        return Props.create(LambdaActor.class, () -> new LambdaActor(start));
    }

    /** Returns an actor that echoes each message back to its sender. */
    public static Props echo() {
        return props(Reactions::reply);
    }

    public static void reply(ActorContext context, Object answer) {
        context.getSender().tell(answer, context.getSelf());
    }

    /** Sends messages in this order, without a sender. */
    public static void tell(ActorRef receiver, Object... messages) {
        for (Object message : messages) {
            receiver.tell(message, ActorRef.noSender());
        }
    }

    /** Sends a message and waits for the reply. */
    public static Object answer(ActorRef receiver, Object message) throws Exception {
        return await(Patterns.ask(receiver, message, PATIENCE));
    }

    public static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Waits for a stage. Returns its value, or the simple name of its exception's class. */
    public static Object valueOrFailure(CompletionStage<?> stage) throws Exception {
        try {
            return await(stage);
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        }
    }

    /** Runs a task repeatedly until the actor system terminates. */
    public static void repeat(ActorSystem system, Runnable task) {
        system.scheduler().scheduleWithFixedDelay(POLL_INTERVAL, POLL_INTERVAL, task, system.dispatcher());
    }

    /** Repeats an attempt until its result is not null, and returns that result. */
    public static <T> T poll(Callable<T> attempt) throws Exception {
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < PATIENCE.toNanos()) {
            T result = attempt.call();
            if (result != null) {
                return result;
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
        throw new TimeoutException("no attempt succeeded");
    }

    public static void awaitCondition(Callable<Boolean> condition) throws Exception {
        poll(() -> condition.call() ? true : null);
    }
}
