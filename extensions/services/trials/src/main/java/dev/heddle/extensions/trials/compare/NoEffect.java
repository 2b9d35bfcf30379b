package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.compare.ComparedRun.Headline;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import java.util.List;
import java.util.Map;

/**
 * The rule for a request that should change nothing. A refused request leaves no trace. A GET, and the second of two
 * equal PUTs, change nothing that is read (RFC 9110, section 9.2).
 */
final class NoEffect extends SerialOrders {

    NoEffect(ComparedRun run) {
        super(run);
    }

    @Override
    public List<Script> references() {
        if (!(run.script().perturbation() instanceof Perturbation.Repetition repetition)) {
            return List.of();
        }
        boolean promises = switch (run.semanticsOf(repetition.send())) {
            case READ, REPLACEMENT -> true;
            default -> isRefused();
        };
        return promises ? List.of(inOrder(List.of())) : List.of();
    }

    private Exchange exchange() {
        return run.compared().get(0);
    }

    private boolean isRefused() {
        return exchange().fate() == Exchange.Fate.REFUSED || exchange().fate() == Exchange.Fate.FAILED;
    }

    @Override
    protected boolean compares(FactSource source) {
        return isRefused() || source.kind() == FactSource.SourceKind.READ;
    }

    @Override
    public boolean isMetBy(References references) {
        return references.all().stream().anyMatch(reference -> difference(reference, references).isEmpty());
    }

    private OutcomeDiff difference(Reference reference, References references) {
        List<FieldPath> counters = lastDifference(reference, references).fields().stream()
                .filter(path -> !isRefused() && path.countsWrites()).toList();
        return lastDifference(reference, references.with(references.masks().withFields(counters)));
    }

    @Override
    public List<Finding> findingsGiven(References references, Map<Script, Transcript> followUps) {
        String name = exchange().send().name();
        String kind = run.kindOf(exchange().send());
        OutcomeDiff difference = difference(references.plain().get(0), references);
        List<String> sentences = List.of("Compared with a run without it: " + ComparedRun.words(difference) + ".");
        if (isRefused()) {
            String claim = name + " " + exchange().result() + ", but is left half done";
            String topic = run.refusalTopic(exchange().send(), difference);
            return List.of(run.finding(
                    Headline.question(SelfCheck.ATOMICITY, claim, topic), kind + " refused", difference, sentences));
        }
        boolean isRead = run.isRead(exchange().send());
        String claim = (isRead ? name : "repeating " + name) + " changes what is read";
        String topic = run.routeOf(exchange().send()) + " changes " + ComparedRun.places(difference);
        return List.of(
                run.finding(Headline.question(SelfCheck.IDEMPOTENCE, claim, topic), kind, difference, sentences));
    }
}
