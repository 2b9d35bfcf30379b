package dev.heddle.conformance.akka.patterns;

import static dev.heddle.conformance.akka.Reactions.PATIENCE;
import static dev.heddle.conformance.akka.Reactions.answer;
import static dev.heddle.conformance.akka.Reactions.await;
import static dev.heddle.conformance.akka.Reactions.reply;
import static dev.heddle.conformance.akka.Reactions.setup;
import static dev.heddle.conformance.akka.Reactions.tell;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.BackoffOpts;
import akka.pattern.BackoffSupervisor;
import akka.pattern.CircuitBreaker;
import akka.pattern.Patterns;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** Failure-handling patterns for classic actors and futures. */
final class FaultTolerance {
    private static final Duration SHORT = Duration.ofMillis(20);

    private FaultTolerance() {}

    /** Returns an actor that replies with its message count, and fails on the message "fail". */
    private static Props counter(Events starts) {
        return setup(context -> {
            starts.add("started");
            AtomicInteger count = new AtomicInteger();
            return (own, message) -> {
                count.incrementAndGet();
                if (message.equals("fail")) {
                    throw new IllegalStateException("on purpose");
                }
                reply(own, count.get());
            };
        });
    }

    @Allows(value = "1", throwsOnPurpose = true)
    static Object restart(Host host) throws Exception {
        ActorRef counter = host.actor(counter(new Events()));
        tell(counter, "fail");
        return answer(counter, "count");
    }

    private static final class Resumer extends AbstractActor {
        private final ActorRef child = getContext().actorOf(counter(new Events()));

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return new OneForOneStrategy(DeciderBuilder.matchAny(failure -> SupervisorStrategy.resume()).build());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> child.forward(message, getContext())).build();
        }
    }

    @Allows(value = "2", throwsOnPurpose = true)
    static Object resume(Host host) throws Exception {
        ActorRef parent = host.actor(Props.create(Resumer.class, Resumer::new));
        tell(parent, "fail");
        return answer(parent, "count");
    }

    @Allows(value = "started started", throwsOnPurpose = true)
    static Object backoffSupervision(Host host) throws Exception {
        Events starts = new Events();
        var options = BackoffOpts.onFailure(counter(starts), "counter", SHORT, SHORT, 0.2);
        tell(host.actor(BackoffSupervisor.props(options)), "fail");
        return starts.inOrder(2);
    }

    private static CompletionStage<Object> failure() {
        return CompletableFuture.failedFuture(new IllegalStateException("on purpose"));
    }

    @Allows("3")
    static Object retry(Host host) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Callable<CompletionStage<Object>> attempt =
                () -> attempts.incrementAndGet() < 3 ? failure() : CompletableFuture.completedFuture(attempts.get());
        return await(Patterns.retry(attempt, 5, SHORT, host.system()));
    }

    @Allows("later")
    static Object after(Host host) throws Exception {
        return await(Patterns.after(SHORT, host.system(), () -> CompletableFuture.completedFuture("later")));
    }

    @Allows("open half-open closed")
    static Object circuitBreaker(Host host) throws Exception {
        Events events = new Events();
        ActorSystem system = host.system();
        CircuitBreaker breaker = new CircuitBreaker(system.dispatcher(), system.scheduler(), 1, PATIENCE, SHORT)
                .addOnOpenListener(() -> events.add("open"))
                .addOnHalfOpenListener(() -> events.add("half-open"))
                .addOnCloseListener(() -> events.add("closed"));
        breaker.callWithCircuitBreakerCS(FaultTolerance::failure);
        String before = events.inOrder(2);
        breaker.callWithCircuitBreakerCS(() -> CompletableFuture.completedFuture("works"));
        return before + " " + events.next();
    }
}
