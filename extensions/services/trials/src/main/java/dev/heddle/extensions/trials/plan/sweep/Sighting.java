package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.util.Optional;

/**
 * A call, with the circumstances in which an execution made it.
 *
 * @param step the number of the last step, up to the call's own, before which a fault was possible; -1 if
 *     the call preceded the scenario's readiness condition
 * @param requests the number of requests that the phase had sent
 * @param recovery the stage of recovery that caused the call, or empty if the call needs no fault
 */
record Sighting(Call call, long nanos, long step, int requests, Optional<Matrix.Stage> recovery) {
    /** Returns the site that the call shares with its repetitions, in any request. */
    CallSite site() {
        return call.site().general();
    }

    /**
     * Returns the call's site in a row of the given stage. Outside of requests, repetitions count as one call, unless
     * nothing but their order tells different calls apart.
     */
    CallSite siteIn(Matrix.Stage stage) {
        CallSite exact = call.site();
        if (stage == Matrix.Stage.REQUEST) {
            return exact;
        }
        boolean opaque = call.isEncrypted() || call.parties().write() != null;
        return opaque ? exact.withoutRequest(exact.id().occurrence()) : site();
    }

    /** Returns true if the call changes nothing, and neither the application nor a request is known to cause it. */
    boolean isReadByLibrary() {
        return site().consequence() == CallPurpose.Consequence.NONE && site().location().isEmpty()
                && call.trigger().isEmpty() && call.cause() == ClientRequest.NONE;
    }
}
