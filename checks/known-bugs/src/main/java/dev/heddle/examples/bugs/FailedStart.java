package dev.heddle.examples.bugs;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.OneForOneStrategy;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.japi.pf.DeciderBuilder;
import dev.heddle.api.Setup;
import java.time.Duration;

/**
 * An actor whose {@code preStart} fails once never starts, even though its supervisor decides to restart it.
 *
 * <p>In this scenario, a heater fails on its first start. Its supervisor, the thermostat, allows five restarts.
 */
public final class FailedStart extends OneActor {
    public FailedStart() {
        super(3, "heat");
    }

    @Override
    Props props(Setup setup) {
        return Props.create(Thermostat.class, Thermostat::new);
    }

    private static final class Thermostat extends AbstractActor {
        private int attempts;
        private final ActorRef heater = getContext().actorOf(Props.create(Heater.class, () -> new Heater(this)));

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return new OneForOneStrategy(5, Duration.ofMinutes(1),
                    DeciderBuilder.matchAny(failure -> SupervisorStrategy.restart()).build());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(any -> heater.forward(any, getContext())).build();
        }
    }

    private static final class Heater extends AbstractActor {
        private final Thermostat thermostat;

        Heater(Thermostat thermostat) {
            this.thermostat = thermostat;
        }

        @Override
        public void preStart() {
            if (++thermostat.attempts == 1) {
                throw new IllegalStateException("the flame went out");
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(any -> getSender().tell("done: " + any, getSelf())).build();
        }
    }
}
