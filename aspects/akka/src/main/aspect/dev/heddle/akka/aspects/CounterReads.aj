package dev.heddle.akka.aspects;

import dev.heddle.akka.actor.ActorHost;
import dev.heddle.loading.Advises;
import java.security.Timestamp;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Advice that gives each process its own copies of Akka's static counters. */
public aspect CounterReads {
    /** Replaces the counters in Scala objects. Their fields are static only from Scala 2.13 on. */
    @Advises(value = "akka.stream.impl.SeqActorNameImpl", method = {}, optional = true, countersIn = "akka.")
    Object around() : get(static AtomicInteger akka..*.*) || get(static AtomicLong akka..*.*)
            || (get(AtomicInteger *) || get(AtomicLong *)) && hasCounters() {
        return ActorHost.counters().copyOf((Number) proceed());
    }

    /** The classes that keep their counters in instance fields. */
    pointcut hasCounters() : within(akka..SeqActorNameImp*) || within(akka..ActorTestKit*)
            || within(akka.cluster.ddata..*Timestamp*) || within(akka.event.*Unsubscriber*) || within(akka..PoolId*)
            || within(akka.persistence.Eventsourced*) || within(akka..CurrentTime*) || within(akka..*WriterIdentity*)
            || within(akka.testkit.TestActorRef*) || within(akka.testkit.TestKit*);
}
