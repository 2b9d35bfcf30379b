package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.compare.ComparedRun.Headline;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation.FailedCall;
import dev.heddle.extensions.trials.script.Perturbation.ResentAfter;
import dev.heddle.extensions.trials.script.Perturbation.Slot;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for a request with one fault: in the end it is done, or else it has not been acknowledged and has done
 * nothing. Outboxes, sagas and audit logs have a third outcome on purpose, so that is a question. It is a failure if
 * an effect is {@linkplain LostEffect lost for good}, or if the service or one of its actors never answers again.
 */
final class Atomicity extends SerialOrders {
    /** The time after which a service that has not recovered from a fault is taken to be broken for good. */
    private static final int BROKEN_SECONDS = 300;

    private final FailedCall failed;
    private final Exchange exchange;
    private final Script done;
    private final Script undone;
    private final ResentAfter resent;

    Atomicity(ComparedRun run, FailedCall failed) {
        super(run);
        this.failed = failed;
        exchange = run.compared().get(0);
        done = inOrder(List.of(Slot.of(failed.send()).withCapture(exchange.succeeded())));
        undone = inOrder(List.of());
        resent = new ResentAfter(failed, exchange.fate() != Exchange.Fate.ACKNOWLEDGED);
    }

    @Override
    public List<Script> references() {
        if (exchange.fate() != Exchange.Fate.ACKNOWLEDGED) {
            return List.of(undone, done);
        }
        return run.semanticsOf(failed.send()).isHttp() ? List.of(done) : List.of(done, undone);
    }

    /** Nothing is known to be lost unless the system has had the time to make up for it. */
    @Override
    public List<Script> followUps() {
        return hasWaited(run.transcript()) && brokenRequests().isEmpty()
                ? List.of(undone, inOrder(resent.slots()), run.script().with(resent))
                : List.of();
    }

    private static boolean hasWaited(Transcript transcript) {
        return transcript.last().seconds() >= BROKEN_SECONDS;
    }

    /** A restart also loses what is only in memory. That is the subject of {@link SurvivesRestart}. */
    @Override
    protected boolean compares(FactSource source) {
        return !failed.fault().restartsNode() || source.kind().isLasting();
    }

    @Override
    public boolean isMetBy(References references) {
        // Only the run with the request shows whether the service stores anything.
        boolean knowsEnough = brokenRequests().isEmpty() || references.plain().size() == references().size();
        return knowsEnough && firstMatch(admissible(references), references).isPresent()
                && lastingError(references).isEmpty();
    }

    @Override
    public List<Reference> admissible(References references) {
        boolean mustBeDone = isAcknowledged(references);
        return references.all().stream().filter(serial -> !mustBeDone || !serial.slots().isEmpty()).toList();
    }

    /** Actors have no status codes. Another kind of reply than without the fault counts as a refusal. */
    private boolean isAcknowledged(References references) {
        if (exchange.fate() != Exchange.Fate.ACKNOWLEDGED) {
            return false;
        }
        return run.semanticsOf(failed.send()).isHttp() || references.all().stream()
                .flatMap(serial -> serial.run().compared().stream()).anyMatch(exchange::repliesLike);
    }

    @Override
    public List<Leniency> leniencies(References references) {
        List<Leniency> needed = new ArrayList<>(super.leniencies(references));
        if (exchange.fate() == Exchange.Fate.ACKNOWLEDGED && !isAcknowledged(references)) {
            needed.add(Leniency.Rule.REFUSAL.of(failed.send().name()));
        }
        return needed;
    }

    /** Returns a read or a probe that has failed ever since the fault, although it succeeds in each serial run. */
    private Optional<Exchange> lastingError(References references) {
        // A service that stores nothing loses all in a crash, by design.
        if (failed.fault().restartsNode() && references.all().stream().noneMatch(serial -> serial.run().hasStored())) {
            return Optional.empty();
        }
        return brokenRequests().stream()
                .filter(read -> admissible(references).stream().noneMatch(one -> one.run().last().fails(read.send())))
                .findFirst();
    }

    private List<Exchange> brokenRequests() {
        Transcript.Sample last = run.transcript().last();
        Stream<Exchange> reads = last.reads().stream()
                .filter(read -> run.transcript().observations().stream().allMatch(sample -> sample.fails(read.send())));
        return Stream.concat(reads, last.probes().stream().filter(Exchange::isBroken)).toList();
    }

    @Override
    public List<Finding> findingsGiven(References references, Map<Script, Transcript> followUps) {
        String call = failed.call().withoutRequest(failed.call().occurrence()).words();
        Optional<Exchange> broken = lastingError(references);
        if (broken.isPresent()) {
            return List.of(outage(broken.get(), call));
        }
        List<String> sentences = admissible(references).stream().filter(references.plain()::contains)
                .map(serial -> "Compared with "
                        + (serial.slots().isEmpty() ? "no request" : "the request without the fault") + ": "
                        + ComparedRun.words(lastDifference(serial, references)) + ".")
                .toList();
        String event = failed.send().name() + " " + exchange.result() + " when '" + call + "' fails ("
                + failed.fault().words() + "), ";
        Headline headline = loss(references, followUps).map(loss -> Headline.failure(SelfCheck.ATOMICITY, event + loss))
                .orElseGet(() -> question(event, references));
        return List.of(run.finding(headline, run.kindOf(failed.send()), differenceFrom(done, references), sentences));
    }

    private OutcomeDiff differenceFrom(Script serial, References references) {
        return lastDifference(new Reference(serial, references.runOf(serial).orElseThrow()), references);
    }

    private Headline question(String event, References references) {
        String request = run.routeOf(failed.send());
        String differing = ComparedRun.places(differenceFrom(done, references));
        if (isAcknowledged(references)) {
            return Headline.question(SelfCheck.ATOMICITY, event + "but its outcome differs from that without the fault",
                    request + " succeeds, but differs in " + differing);
        }
        String changed = ComparedRun.places(differenceFrom(undone, references));
        return Headline.question(SelfCheck.ATOMICITY, event + "and it is half done",
                request + " is half done: changes " + changed + "; differs in " + differing);
    }

    /** Returns the end of a sentence about an effect that is lost for good, if the follow-ups show one. */
    private Optional<String> loss(References references, Map<Script, Transcript> followUps) {
        // A read promises no effect.
        if (!followUps.containsKey(undone) || run.isRead(failed.send())) {
            return Optional.empty();
        }
        LostEffect effect = new LostEffect(run.transcript(), references.runOf(done).orElseThrow(),
                followUps.get(undone), references.masks());
        Optional<String> ofSuccess =
                effect.ofSuccess(differenceFrom(done, references), run.script().traits().unread().isEmpty());
        Transcript twice = followUps.get(inOrder(resent.slots()));
        Transcript afterFault = followUps.get(run.script().with(resent));
        if (ofSuccess.isPresent() || twice == null || afterFault == null || !hasWaited(afterFault)) {
            return ofSuccess;
        }
        return effect.ofSecondRequest(afterFault, twice);
    }

    /** Describes a request that no longer works. That is a failure unless the time was too short to be sure. */
    private Finding outage(Exchange broken, String call) {
        long seconds = run.transcript().last().seconds();
        boolean isRead = run.isRead(broken.send());
        String duration = isRead ? " for the next " + seconds + " seconds" : " even " + seconds + " seconds";
        String detail = broken.send().name() + " " + broken.result() + duration + " after '" + call + "' fails once ("
                + failed.fault().words() + ") during " + failed.send().name();
        // The check for server errors exists only for processes.
        SelfCheck check = run.semanticsOf(broken.send()).isHttp() ? SelfCheck.NO_SERVER_ERROR : SelfCheck.ATOMICITY;
        Finding.Weight weight = hasWaited(run.transcript()) ? Finding.Weight.FAILURE : Finding.Weight.QUESTION;
        String topic =
                weight == Finding.Weight.FAILURE ? "" : run.routeOf(broken.send()) + " fails for an unknown time";
        return new Finding(new Violation(check.id(), List.of(), "long after a fault", detail), weight,
                run.kindOf(broken.send()), topic);
    }
}
