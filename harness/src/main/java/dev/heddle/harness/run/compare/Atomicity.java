package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.script.Perturbation.FailedCall;
import dev.heddle.harness.inject.script.Perturbation.Slot;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.run.compare.ComparedRun.Verdict;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.ArrayList;
import java.util.List;

/**
 * The rule for a request with one fault: in the end it is done, or else it has not been acknowledged and has done
 * nothing. Outboxes, sagas and audit logs have a third outcome on purpose, so this rule only warns.
 */
final class Atomicity extends SerialOrders {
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
        return references.runs().values().stream().anyMatch(serial -> lastDifference(serial, references).isEmpty());
    }

    @Override
    public Finding findingGiven(References references) {
        List<String> sentences = new ArrayList<>();
        references.runs().forEach((order, serial) -> sentences.add("Compared with "
                + (slotsOf(order).isEmpty() ? "no request" : "the request without the fault") + ": "
                + ComparedRun.words(lastDifference(serial, references)) + "."));
        String call = failed.call().withoutRequest(failed.call().occurrence()).words();
        String effect = exchange.succeeded() ? "its outcome differs from that without the fault" : "it is half done";
        String claim = failed.send().name() + " " + exchange.result() + " when '" + call + "' fails ("
                + failed.fault().words() + "), and " + effect;
        Transcript done = references.runs().get(references().get(references().size() - 1));
        return run.finding(new Verdict(SelfCheck.ATOMICITY, Finding.Weight.WARNING, claim), run.kindOf(failed.send()),
                lastDifference(done, references), sentences);
    }
}
