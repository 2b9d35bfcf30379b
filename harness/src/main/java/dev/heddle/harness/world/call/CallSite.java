package dev.heddle.harness.world.call;

import dev.heddle.harness.schedule.event.CallId;

/**
 * A call as the sweep knows it: its identity on any replica, refined by facts that hold only for one build.
 *
 * @param location the application's innermost source line, or an empty string if a library makes the call by itself
 * @param fingerprint a hash of the statement and of the lines on the stack. It tells the branches of a method apart.
 */
public record CallSite(CallId id, CallPurpose.Consequence consequence, String location, int fingerprint) {
    /** Returns the site that this call shares with its repetitions, in any request. */
    public CallSite general() {
        return withoutRequest(1);
    }

    public CallSite withoutRequest(int occurrence) {
        return new CallSite(id.withoutRequest(occurrence), consequence, location, fingerprint);
    }

    /** Returns a description without the location, such as {@code billing* -> db: insert into invoices}. */
    public String words() {
        return id.words();
    }
}
