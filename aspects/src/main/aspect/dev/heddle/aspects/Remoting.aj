package dev.heddle.aspects;

import akka.actor.Address;
import dev.heddle.akka.Advice;
import org.aspectj.lang.annotation.SuppressAjWarnings;
import scala.Option;

/** Advice that replaces the transport between the nodes of a cluster. Akka Remote may be missing on the class path. */
public aspect Remoting {
    /** Returns null, because the result must have the constructor's type; see {@code transport()}. */
    @SuppressAjWarnings("adviceDidNotMatch")
    Object around(Object system, Object provider) :
            (call(akka.remote.artery..*Transport.new(..)) || call(akka.remote.Remoting.new(..)))
            && within(akka.remote.RemoteActorRefProvider) && args(system, provider, ..) {
        return Advice.connect(system, provider) == null ? proceed(system, provider) : null;
    }

    /** Akka passes the {@code harmless} flag only to Artery, so forward it to the simulated transport. */
    @SuppressAjWarnings("adviceDidNotMatch")
    void around(Address address, Option<Object> uid, String reason, boolean harmless) :
            execution(void akka.remote.RemoteWatche*.quarantine(Address, Option, String, boolean))
            && args(address, uid, reason, harmless) {
        if (!harmless || !Advice.quarantinesHarmlessly(address, uid, reason)) {
            proceed(address, uid, reason, harmless);
        }
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    Object around() : execution(* akka.remote..Internals.transport()) {
        Object simulated = Advice.connection();
        return simulated == null ? proceed() : simulated;
    }
}
