package dev.heddle.akka.jdk;

import dev.heddle.harness.schedule.ApplicationCode;
import dev.heddle.harness.world.HookError;
import org.aspectj.lang.JoinPoint;

/** Calls that end or reconfigure the process. Unlike blocking calls, they are refused on every thread. */
public final class ProcessControl {
    private ProcessControl() {}

    /** Refuses to interrupt, stop or suspend a thread, unless scenario code does so to another thread. */
    public static void refuse(JoinPoint.StaticPart call, Thread thread) {
        if (thread == Thread.currentThread() || Current.isControlled()) {
            refuse(call);
        }
    }

    /** Refuses a call: ends the step if a node made it, and the run if the scenario's own code did. */
    public static void refuse(JoinPoint.StaticPart call) {
        refuse(call.getSignature().toShortString());
    }

    static void refuse(String call) {
        Blocking.refuse(call);
        String place = StackWalker.getInstance().walk(frames -> frames
                .filter(frame -> ApplicationCode.contains(frame.getClassName()))
                .findFirst().map(frame -> " (at " + frame + ")").orElse(""));
        throw HookError.wrong("the scenario", "called " + call + place
                + "; remove the call: Heddle runs in the same process");
    }
}
