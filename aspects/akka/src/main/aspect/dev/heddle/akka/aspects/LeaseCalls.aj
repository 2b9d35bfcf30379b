package dev.heddle.akka.aspects;

import dev.heddle.akka.persistence.LeaseAdvice;
import dev.heddle.loading.Advises;
import scala.util.Success;

/** Advice that gives leases a simulated server. Type names end with a wildcard, as their library may be missing. */
public aspect LeaseCalls {
    @Advises(value = "akka.coordination.lease.scaladsl.LeaseProvider", method = "loadLease")
    Object around(Object provider, Object settings) :
            execution(* akka.coordination.lease.scaladsl.LeaseProvide*.*loadLease(..))
            && this(provider) && args(settings, ..) {
        Object simulated = LeaseAdvice.lease(provider, settings);
        return simulated == null ? proceed(provider, LeaseAdvice.settings(settings)) : new Success<>(simulated);
    }

    @Advises(value = "akka.coordination.lease.kubernetes.LeaseActor$", method = "props")
    Object around(Object api, Object settings) :
            execution(!static * akka.coordination.lease.kubernetes.LeaseActo*.props(..)) && args(api, settings, ..) {
        return proceed(LeaseAdvice.kubernetesApi(api, settings), settings);
    }

    /** Adds the loss to explanations, and excuses the requests of a shard or a singleton that it stops. */
    @Advises(value = "akka.coordination.lease.kubernetes.LeaseActor", method = "executeLeaseLockCallback",
            optional = true)
    before(Object actor, Object callback) :
            execution(* akka.coordination.lease.kubernetes.LeaseActo*.*executeLeaseLockCallback(..))
            && this(actor) && args(callback, ..) {
        LeaseAdvice.beforeLoss(actor, callback);
    }
}
