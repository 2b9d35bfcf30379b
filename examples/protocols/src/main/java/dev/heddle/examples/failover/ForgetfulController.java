package dev.heddle.examples.failover;

import dev.heddle.examples.failover.FailoverProtocol.Report;

/** The {@code forgetful-standby} bug: the standby ignores all reports. */
final class ForgetfulController extends Controller {
    ForgetfulController(Post post) {
        super(post);
    }

    @Override
    void reported(Report report) {
        if (master()) {
            route(report);
        }
    }
}
