package dev.heddle.harness.run.compare;

import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Perturbation.Restart;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.outcome.Fact;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.FieldPath;
import dev.heddle.harness.invariant.outcome.Observation;
import dev.heddle.harness.invariant.outcome.OutcomeDiff;
import dev.heddle.harness.invariant.outcome.ReadFacts;
import dev.heddle.harness.run.compare.ComparedRun.Headline;
import dev.heddle.harness.run.script.CallRecord;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rule for a restart: what acknowledged requests have changed in a read is there again, and later requests go on as
 * they would have. The reference is the run without the crash, at the same simulated time. State that the service never
 * stores is lost by design, so that only gets a warning.
 */
final class SurvivesRestart implements Expectation {
    /** Matches the values that may be equal by chance. Any other is taken to come from a column that has it too. */
    private static final Pattern COMMON_VALUE = Pattern.compile("null|true|false|\"?.?\"?|-?\\d{1,3}(\\.0+)?");

    private final ComparedRun run;
    private final Script withoutCrash;
    private final Script withoutRequests;

    SurvivesRestart(ComparedRun run, Restart restart) {
        this.run = run;
        withoutCrash = run.script().with(new Restart(restart.send(), Restart.Stop.NONE, restart.later()));
        withoutRequests = run.script().withSetup(List.of()).with(Perturbation.NONE)
                .with(run.script().waits().withHealing(0));
    }

    /** A way in which the run after the restart differs from the reference. */
    private record Loss(OutcomeDiff difference, String claim, boolean isFailure) {}

    @Override
    public List<Script> references() {
        return List.of(withoutCrash, withoutRequests);
    }

    @Override
    public Observation outcomeOf(Transcript transcript) {
        // Masks are needed for the reads at both moments.
        return readsAt(0, transcript).plus(List.copyOf(lastReads(transcript).counts().keySet()));
    }

    private static Observation readsAt(int moment, Transcript transcript) {
        return transcript.observations().get(moment).outcome()
                .only(source -> source.kind() == FactSource.SourceKind.READ);
    }

    /** Returns the last reads, and the replies of actors to the later commands. */
    private Observation lastReads(Transcript transcript) {
        List<Fact> replies = transcript.compared().stream().skip(1)
                .filter(exchange -> !run.semanticsOf(exchange.send()).isHttp())
                .flatMap(exchange -> exchange.details().replyFacts().stream()).toList();
        return readsAt(transcript.observations().size() - 1, transcript).plus(replies);
    }

    @Override
    public boolean isMetBy(References references) {
        return references.runs().containsKey(withoutCrash) && loss(references).isEmpty();
    }

    private Optional<Loss> loss(References references) {
        Transcript reference = references.runOf(withoutCrash);
        OutcomeDiff afterRestart = ofWrites(readsAt(0, run.transcript()), readsAt(0, reference), references);
        if (!afterRestart.isEmpty()) {
            return Optional.of(lossOf(afterRestart, 0, references));
        }
        for (int i = 1; i < run.compared().size(); i++) {
            Exchange actual = run.compared().get(i);
            if (reference.compared().get(i).succeeded() && !actual.succeeded()) {
                String claim = "after a crash and a restart, " + actual.send().name() + " " + actual.result()
                        + ", but it succeeds without them";
                boolean isBroken = actual.fate() != Exchange.Fate.REFUSED && isAnythingStored(reference);
                return Optional.of(new Loss(new OutcomeDiff(List.of(), List.of()), claim, isBroken));
            }
        }
        OutcomeDiff atEnd = ofWrites(lastReads(run.transcript()), lastReads(reference), references);
        return atEnd.isEmpty() ? Optional.empty() : Optional.of(lossOf(atEnd, 1, references));
    }

    /** Returns the difference, without the values that no request has changed, such as the time of the last start. */
    private OutcomeDiff ofWrites(Observation actual, Observation expected, References references) {
        OutcomeDiff difference = references.masks().difference(actual, expected);
        if (!references.runs().containsKey(withoutRequests)) {
            return difference;
        }
        Observation initial = readsAt(0, references.runOf(withoutRequests));
        Set<FieldPath> incidental = new TreeSet<>(difference.changedValues());
        incidental.removeAll(references.masks().difference(expected, initial).fields());
        incidental.removeIf(path -> path.field().equals(ReadFacts.STATUS));
        return difference.ignoring(incidental::contains);
    }

    private Loss lossOf(OutcomeDiff difference, int moment, References references) {
        if (wasStored(difference, moment, references)) {
            return new Loss(difference, "a crash and a restart undo an acknowledged request", true);
        }
        return new Loss(difference, "a crash loses state that is never stored", false);
    }

    /** Returns true if the run without the crash has stored what the reads now lack. */
    private boolean wasStored(OutcomeDiff difference, int moment, References references) {
        Transcript reference = references.runOf(withoutCrash);
        Observation stored = storedAt(moment, reference);
        // Events and files cannot be searched for a value, because the service computes its state from them.
        boolean hasEvents = stored.sources().stream().anyMatch(source -> source.kind() == FactSource.SourceKind.EVENT);
        if ((hasEvents && !isFromPlainMemory(difference, moment, reference)) || writesFiles(reference)) {
            return true;
        }
        if (!references.masks().difference(storedAt(moment, run.transcript()), stored).missing().isEmpty()) {
            return true;
        }
        return difference.missingValues().entrySet().stream().anyMatch(
                lost -> lost.getValue().stream().anyMatch(value -> isAmong(stored, lost.getKey(), value)));
    }

    /** Returns true if the differing reads ask no actor and make no call, as with the counters of a web server. */
    private static boolean isFromPlainMemory(OutcomeDiff difference, int moment, Transcript reference) {
        List<String> names = difference.sources().stream().map(FactSource::name).toList();
        List<Exchange> reads = reference.observations().get(moment).reads().stream()
                .filter(read -> names.contains(read.send().name())).toList();
        return !reads.isEmpty() && reads.stream().allMatch(read -> read.details().points().isEmpty());
    }

    private static Observation storedAt(int moment, Transcript transcript) {
        return transcript.observations().get(moment).outcome().only(source -> source.kind().isStored());
    }

    private static boolean isAmong(Observation stored, FieldPath read, String value) {
        boolean isTelling = !COMMON_VALUE.matcher(value).matches();
        for (Fact row : stored.counts().keySet()) {
            for (Map.Entry<String, String> column : row.fields().entrySet()) {
                boolean sameName = new FieldPath(row.source(), column.getKey()).plainName().equals(read.plainName());
                if (column.getValue().equals(value) && (isTelling || sameName)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isAnythingStored(Transcript reference) {
        return writesFiles(reference) || !storedAt(0, reference).counts().isEmpty();
    }

    private static boolean writesFiles(Transcript transcript) {
        return Stream.concat(transcript.setup().stream(), transcript.compared().stream())
                .flatMap(exchange -> exchange.details().calls().stream()).anyMatch(CallRecord::writesFile);
    }

    @Override
    public Finding findingGiven(References references) {
        Loss loss = loss(references).orElseThrow();
        List<String> sentences = loss.difference.isEmpty() ? List.of()
                : List.of("Compared with a run without the crash: " + ComparedRun.words(loss.difference) + ".");
        Headline claim =
                new Headline(SelfCheck.SURVIVES_RESTART, loss.isFailure ? Weight.FAILURE : Weight.WARNING, loss.claim);
        String kind = loss.difference.isEmpty() ? "later request" : "state";
        return run.finding(claim, loss.isFailure ? kind : kind + " kept in memory", loss.difference, sentences);
    }
}
