package dev.heddle.scenarios;

import akka.actor.AbstractActorWithStash;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Actors that log and print in every way. */
public final class Logged extends Cases {
    private static final Logger LOG = LoggerFactory.getLogger(Logged.class);

    public Logged() {
        add("untyped", node -> (me, m) -> {
            if (m.equals("go")) {
                me.getContext().getSystem().log().info("own {}", m);
                me.getContext().getSystem().log().debug("hidden");
                LOG.warn("slf4j {} of {}", 1, 2);
                LOG.debug("hidden");
                MDC.put("key", "value");
                LOG.atError().setCause(new IllegalStateException("cause")).log("fluent " + MDC.get("key"));
                System.out.print("printed ");
                System.out.println("in two parts");
                System.err.println(LOG.isInfoEnabled() + " " + LOG.isDebugEnabled());
            }
        });
        addProps("typed", node -> Adapter.props(Logged::failing));
        addProps("typed-absences", node -> Adapter.props(Logged::forgetful));
        addProps("absences", node -> Props.create(Forgetful.class, Forgetful::new));
        add("flood", node -> (me, m) -> {
            for (int i = 0; i < 5_000; i++) {
                LOG.info("line {}", i);
            }
        });
    }

    private static Behavior<Object> failing() {
        return Behaviors.supervise(Behaviors.<Object>setup(context -> Behaviors.receiveMessage(m -> {
            context.getLog().info("typed {}", m);
            throw new IllegalArgumentException("no");
        }))).onFailure(SupervisorStrategy.restart());
    }

    private static Behavior<String> forgetful() {
        return Behaviors.withTimers(timers -> Behaviors.withStash(9, stash -> Behaviors.supervise(
                Behaviors.<String>receiveMessage(command -> {
                    switch (command) {
                        case "set" -> timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
                        case "cancel" -> timers.cancel("tick");
                        case "fail" -> throw new IllegalStateException("no");
                        case "unstash" -> stash.unstashAll(Behaviors.ignore());
                        default -> stash.stash(command);
                    }
                    return Behaviors.same();
                })).onFailure(SupervisorStrategy.restart())));
    }

    private static final class Forgetful extends AbstractActorWithStash {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("ask", any -> Patterns.ask(getSelf(), "question", Duration.ofSeconds(1)))
                    .matchEquals("fail", any -> {
                        throw new IllegalStateException("no");
                    })
                    .matchEquals("unstash", any -> {
                        unstashAll();
                        getContext().become(receiveBuilder().matchAny(m -> getSender().tell(m, getSelf())).build());
                    })
                    .matchAny(any -> stash()).build();
        }
    }
}
