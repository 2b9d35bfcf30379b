package dev.heddle.system.process;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.ExpectedPeers;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The account of a failed start that ends its execution. Libraries probe their machine and go on if they cannot, so a
 * blocked call is blamed only if the failure itself shows it.
 */
final class StartDiagnosis {
    private final ProcessHost host;
    private final Port port;

    StartDiagnosis(ProcessHost host) {
        this.host = host;
        port = host.process().jvm().port();
    }

    /** Reports an unsupported operation, and returns true, if a blocked call has made the main method throw. */
    boolean blameBlockedCall(String symptom, Throwable thrown) {
        boolean lacksPeer = missingPeer().isPresent() && CauseChain.anyMatch(thrown, StartDiagnosis::isNetworkError);
        if (lacksPeer) {
            ExpectedPeers.of(host.process()).denyMissing();
        }
        if (!lacksPeer && !UncontrolledBehavior.isRefusal(thrown)) {
            return false;
        }
        return blameLastCall(symptom + CauseChain.causes(thrown, StableText::of), Optional.of(thrown));
    }

    private static boolean isNetworkError(Throwable thrown) {
        return thrown instanceof SocketException || thrown instanceof UnknownHostException;
    }

    /** Reports an unsupported operation, and returns true, if the process's last line quotes a blocked call. */
    boolean blameBlockedCall(String symptom) {
        List<String> lines = host.output.recentLines();
        if (lines.isEmpty() || !lines.getLast().contains(UncontrolledBehavior.REFUSED)) {
            return false;
        }
        return blameLastCall(symptom + host.output.lastLines("; "), Optional.empty());
    }

    private boolean blameLastCall(String symptom, Optional<Throwable> thrown) {
        if (port.refusals().isEmpty()) {
            return false;
        }
        UncontrolledBehavior last = port.refusals().getLast();
        report(symptom, thrown.map(StartDiagnosis::stackTraceOf).orElse(""));
        port.uncontrolled(new UncontrolledBehavior(last.what() + ", which was blocked; then its startup " + symptom,
                last.remedy(), thrown.orElse(last.culprit())));
        return true;
    }

    /** Returns true if the process has lacked something that it would have had without Heddle. */
    boolean wasRestricted() {
        return !host.health.blockedCalls().isEmpty() || missingPeer().isPresent();
    }

    /** Returns the error for an exception from the main method. */
    HookError threw(Throwable thrown) {
        report("threw " + StableText.of((Object) thrown), stackTraceOf(thrown));
        Optional<String> description = SpringFailureReport.descriptionIn(host.output.recentLines());
        if (description.isPresent()) {
            return HookError.described(hook(), thrown, description.get());
        }
        String details = (host.output.lastLines("; ") + peerHint()).replaceFirst("^; ", "");
        return details.isEmpty() ? HookError.threw(hook(), thrown) : HookError.threw(hook(), thrown, details);
    }

    /** @param symptom a clause without a subject, such as "called System.exit(1)" */
    HookError ended(String symptom) {
        report(symptom);
        String output = host.output.lastLines("; ");
        return HookError.wrong(hook(), symptom + (output.isEmpty() ? blockedCallsHint() : output) + peerHint());
    }

    /** Names all blocked calls of a silent process. It may have logged its error only to a file. */
    private String blockedCallsHint() {
        return host.health.blockedCalls().stream()
                .map(call -> "; " + call.what() + ", which Heddle blocked; if it needs that call, " + call.remedy())
                .collect(Collectors.joining());
    }

    private String peerHint() {
        return missingPeer().map(attempt -> "; it " + attempt + ", which is not in the scenario; if it needs that peer,"
                + " add it as a process or a service").orElse("");
    }

    private Optional<String> missingPeer() {
        return ExpectedPeers.of(host.process()).firstMissing();
    }

    /** Makes the search save the log of the process. */
    void report(String symptom) {
        report(symptom, "");
    }

    private void report(String symptom, String stackTrace) {
        String log = host.output.whole() + stackTrace;
        port.startFailed(
                new StartFailure(host.process().node().name(), StartFailure.Effect.ENDS_EXECUTION, symptom, log));
    }

    /** Returns the text that a JVM would print for an exception from the main method. */
    private static String stackTraceOf(Throwable thrown) {
        StringWriter text = new StringWriter();
        UnreadableException.unlessReadable(thrown).printStackTrace(new PrintWriter(text));
        return Secrets.mask(text.toString());
    }

    private String hook() {
        return "startup of " + host.process().node().name();
    }
}
