package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.script.Perturbation.FailedCall;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.run.compare.ComparedRun.Headline;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for a request with one fault: in the end it is done, or else it has not been acknowledged and has done
 * nothing. Outboxes, sagas and audit logs have a third outcome on purpose, so this rule only warns, unless
 * the service or one of its actors never answers again.
 */
final class Atomicity extends SerialOrders {
    /** The time after which a service that has not recovered from a fault is taken to be broken for good. */
    private static final int BROKEN_SECONDS = 300;

    private final FailedCall failed;
    private final Exchange exchange;

    Atomicity(ComparedRun run, FailedCall failed) {
        super(run);
        this.failed = failed;
        exchange = run.compared().get(0);
    }

    @Override
    public List<Script> references() {
        Script done = inOrder(List.of(Slot.of(failed.send()).withCapture(exchange.succeeded())));
        return exchange.fate() == Exchange.Fate.ACKNOWLEDGED ? List.of(done) : List.of(inOrder(List.of()), done);
    }

    /** A restart also loses what is only in memory. That is the subject of {@link SurvivesRestart}. */
    @Override
    protected boolean compares(FactSource source) {
        return !failed.fault().restartsNode() || source.kind().isStored()
                || source.kind() == FactSource.SourceKind.CALL;
    }

    @Override
    public boolean isMetBy(References references) {
        // Only the run with the request shows whether the service stores anything.
        boolean knowsEnough = brokenRequests().isEmpty() || references.plain().size() == references().size();
        return knowsEnough && firstMatch(references.all(), references).isPresent()
                && lastingError(references).isEmpty();
    }

    private String effect(References references) {
        if (!exchange.succeeded()) {
            return "and it is half done";
        }
        Observation kept = run.transcript().last().outcome()
                .only(source -> source.kind().isStored() || source.kind() == FactSource.SourceKind.CALL);
        return references.masks().showsChange(kept)
                ? "but its outcome differs from that without the fault"
                : "but nothing is stored";
    }

    /** Returns a read or a probe that has failed ever since the fault, although it succeeds in each serial run. */
    private Optional<Exchange> lastingError(References references) {
        // A service that stores nothing loses all in a crash, by design.
        if (failed.fault().restartsNode() && references.all().stream().noneMatch(serial -> serial.run().hasStored())) {
            return Optional.empty();
        }
        return brokenRequests().stream()
                .filter(read -> references.all().stream().noneMatch(serial -> serial.run().last().fails(read.send())))
                .findFirst();
    }

    private List<Exchange> brokenRequests() {
        Transcript.Sample last = run.transcript().last();
        Stream<Exchange> reads = last.reads().stream()
                .filter(read -> run.transcript().observations().stream().allMatch(sample -> sample.fails(read.send())));
        return Stream.concat(reads, last.probes().stream().filter(Exchange::isBroken)).toList();
    }

    @Override
    public Finding findingGiven(References references) {
        String call = failed.call().withoutRequest(failed.call().occurrence()).words();
        Optional<Exchange> broken = lastingError(references);
        if (broken.isPresent()) {
            return outage(broken.get(), call);
        }
        List<String> sentences = references.plain().stream().map(serial -> "Compared with "
                + (serial.slots().isEmpty() ? "no request" : "the request without the fault") + ": "
                + ComparedRun.words(lastDifference(serial, references)) + ".").toList();

        String claim = failed.send().name() + " " + exchange.result() + " when '" + call + "' fails ("
                + failed.fault().words() + "), " + effect(references);
        Reference done = references.plain().get(references.plain().size() - 1);
        return run.finding(new Headline(SelfCheck.ATOMICITY, Finding.Weight.QUESTION, claim), run.kindOf(failed.send()),
                lastDifference(done, references), sentences);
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
        Finding.Weight weight = seconds < BROKEN_SECONDS ? Finding.Weight.QUESTION : Finding.Weight.FAILURE;
        return new Finding(new Violation(check.id(), List.of(), "long after a fault", detail), weight,
                run.kindOf(broken.send()));
    }
}
