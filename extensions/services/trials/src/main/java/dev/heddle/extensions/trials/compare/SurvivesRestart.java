package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.compare.ComparedRun.Headline;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.outcome.ReadFacts;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.HoldPoint;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Perturbation.Restart;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.SelfCheck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rule for a restart: what acknowledged requests have changed in a read is there again, and later requests go on as
 * they would have. The reference is the run without the crash, at the same simulated time. State that the service never
 * stores may be lost by design, so that is a question.
 */
final class SurvivesRestart implements Expectation {
    /** Matches the values that may be equal by chance. Any other is taken to come from a column that has it too. */
    private static final Pattern COMMON_VALUE = Pattern.compile("null|true|false|\"?.?\"?|-?\\d{1,3}(\\.0+)?");

    private final ComparedRun run;
    private final Script withoutCrash;
    private final Script withoutRequests;
    private final Script onlyCrash;
    private final Script withSkippedNumbers;
    private final boolean losesPower;

    SurvivesRestart(ComparedRun run, Restart restart) {
        this.run = run;
        withoutCrash = run.script().with(new Restart(restart.send(), Restart.Stop.NONE, restart.later()));
        withSkippedNumbers =
                run.script().with(new Restart(restart.send(), Restart.Stop.KILL_AND_SKIP, restart.later()));
        losesPower = restart.stop() == Restart.Stop.POWER_LOSS;
        Script idle = run.script().withSetup(List.of());
        withoutRequests = idle.with(Perturbation.NONE).with(idle.waits().withHealing(0));
        onlyCrash = idle.with(new Restart(Optional.empty(), restart.stop(), List.of()));
    }

    /**
     * A way in which the run after the restart differs from the reference.
     *
     * @param kind the words that tell this kind of loss from the others
     */
    private record Loss(OutcomeDiff difference, Headline headline, String kind) {
        static Loss failure(OutcomeDiff difference, String claim, String kind) {
            return new Loss(difference, Headline.failure(SelfCheck.SURVIVES_RESTART, claim), kind);
        }

        static Loss question(OutcomeDiff difference, String claim, String kind, String topic) {
            return new Loss(difference, Headline.question(SelfCheck.SURVIVES_RESTART, claim, topic), kind);
        }

        boolean isFailure() {
            return headline.weight() == Finding.Weight.FAILURE;
        }
    }

    @Override
    public List<Script> references() {
        boolean hasLaterWrites = run.compared().stream().skip(1).anyMatch(later -> !run.isRead(later.send()));
        return hasLaterWrites && !run.transcript().writesFiles()
                ? List.of(withoutCrash, withoutRequests, onlyCrash, withSkippedNumbers)
                : List.of(withoutCrash, withoutRequests, onlyCrash);
    }

    @Override
    public List<Script> comparedReferences() {
        return List.of(withoutCrash);
    }

    @Override
    public Observation outcomeOf(Transcript transcript) {
        // Masks are needed for the reads at both moments.
        return readsAt(0, transcript).plus(List.copyOf(lastReplies(transcript, transcript).counts().keySet()));
    }

    private static Observation readsAt(int moment, Transcript transcript) {
        return transcript.observations().get(moment).outcome()
                .only(source -> source.kind() == FactSource.SourceKind.READ);
    }

    /** Returns the replies to the later requests, the last reads, and the probes that another run has sent too. */
    private Observation lastReplies(Transcript transcript, Transcript other) {
        List<Exchange> later = transcript.compared().stream().skip(1).filter(sent -> !run.isRead(sent.send())).toList();
        return readsAt(transcript.observations().size() - 1, transcript).plus(ComparedRun.repliesOf(later.stream()))
                .plus(ComparedRun.probeReplies(transcript, other));
    }

    @Override
    public boolean isMetBy(References references) {
        return firstMatch(references).isPresent();
    }

    private Optional<Reference> firstMatch(References references) {
        return references.all().stream()
                .filter(reference -> reference.script().perturbation().equals(withoutCrash.perturbation()))
                .filter(reference -> losses(reference.run(), references).isEmpty()).findFirst();
    }

    @Override
    public List<Leniency> leniencies(References references) {
        Reference match = firstMatch(references).orElseThrow();
        Stream<Leniency> ofFields = Stream.concat(numberedBySequences(match.run(), references).stream(),
                changedByStart(readsAt(0, run.transcript()), readsAt(0, match.run()), references).stream())
                .map(path -> Leniency.Rule.CHANGED_BY_START.of(path.words()));
        Optional<Leniency> ofChoice =
                references.ruleFor(match).map(rule -> rule.of(run.compared().get(0).send().name()));
        return Stream.concat(ofFields, ofChoice.stream()).toList();
    }

    /** Returns the first failure with the questions before it, or else all questions. */
    private List<Loss> losses(Transcript reference, References references) {
        List<Loss> losses = new ArrayList<>();
        OutcomeDiff afterRestart = ofWrites(readsAt(0, run.transcript()), readsAt(0, reference), references,
                Set.of());
        if (!afterRestart.isEmpty()) {
            losses.add(lossOf(afterRestart, 0, reference, references));
        }
        if (losses.stream().noneMatch(Loss::isFailure)) {
            laterLoss(reference, references, !losses.isEmpty()).ifPresent(losses::add);
        }
        if (losses.stream().noneMatch(Loss::isFailure)) {
            unseenLoss(reference, references).ifPresent(losses::add);
        }
        return losses;
    }

    /** @param hasLostMemory true if state in memory is gone, so that later requests may rightly store other values */
    private Optional<Loss> laterLoss(Transcript reference, References references, boolean hasLostMemory) {
        for (int i = 1; i < run.compared().size(); i++) {
            Exchange actual = run.compared().get(i);
            if (reference.compared().get(i).succeeded() && !actual.succeeded()) {
                return Optional.of(lossOf(actual, reference, hasLostMemory));
            }
        }
        OutcomeDiff atEnd = ofWrites(
                lastReplies(run.transcript(), reference), lastReplies(reference, run.transcript()), references,
                numberedBySequences(reference, references));
        if (atEnd.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(hasLostMemory ? lossOfMemory(atEnd, reference) : lossOf(atEnd, 1, reference, references));
    }

    /** Returns the difference, without the values that any start changes, such as the number of starts. */
    private OutcomeDiff ofWrites(Observation actual, Observation expected, References references,
            Set<FieldPath> numbers) {
        return references.masks().withFields(numbers).withFields(changedByStart(actual, expected, references))
                .difference(actual, expected);
    }

    /** Returns the fields that a sequence fills. A service that takes its numbers in blocks skips some at a restart. */
    private Set<FieldPath> numberedBySequences(Transcript reference, References references) {
        Optional<Transcript> skipped = references.runOf(withSkippedNumbers);
        if (skipped.isEmpty()) {
            return Set.of();
        }
        Observation actual = lastReplies(run.transcript(), reference);
        Observation expected = lastReplies(reference, run.transcript());
        Set<FieldPath> fields = references.masks().difference(actual, lastReplies(skipped.get(), reference))
                .changedValues();
        fields.removeIf(path -> path.field().equals(ReadFacts.STATUS)
                || actual.duplicatesIn(path) > expected.duplicatesIn(path));
        return fields;
    }

    /** Returns the differing fields that still have their initial values in the reference, but not after any start. */
    private Set<FieldPath> changedByStart(Observation actual, Observation expected, References references) {
        Optional<Observation> initial = references.runOf(withoutRequests).map(this::firstReplies);
        Optional<Observation> restarted = references.runOf(onlyCrash).map(this::firstReplies);
        if (initial.isEmpty() || restarted.isEmpty()) {
            return Set.of();
        }
        Masks masks = references.masks();
        Set<FieldPath> fields = new TreeSet<>(masks.difference(actual, expected).changedValues());
        fields.retainAll(masks.difference(restarted.get(), initial.get()).changedValues());
        fields.removeAll(masks.difference(expected, initial.get()).fields());
        fields.removeIf(path -> path.field().equals(ReadFacts.STATUS));
        return fields;
    }

    private Observation firstReplies(Transcript idle) {
        return readsAt(0, idle).plus(ComparedRun.probeReplies(idle, idle));
    }

    private Loss lossOf(OutcomeDiff difference, int moment, Transcript reference, References references) {
        String crash = losesPower ? "a power loss" : "a crash";
        if (wasStored(difference, moment, reference, references.masks())) {
            // A search reports one finding of each kind, so the kind must tell the losses of different writes apart.
            String place = difference.fields().stream()
                    .min(Comparator.comparing(path -> !path.field().equals(ReadFacts.STATUS)))
                    .map(FieldPath::plainName).filter(name -> !name.isEmpty()).orElse("a reply");
            String kind = (difference.isSurplus() ? "too much in " : "too little in ") + place;
            return Loss.failure(difference, crash + " and a restart undo an acknowledged request", kind);
        }
        return lossOfMemory(difference, reference);
    }

    private static Loss lossOfMemory(OutcomeDiff difference, Transcript reference) {
        return Loss.question(difference, "a crash loses state that is never stored", "state kept in memory",
                topicOfMemory(ComparedRun.places(difference), reference));
    }

    /** A service that keeps nothing outside of its memory gets only one question. */
    private static String topicOfMemory(String lost, Transcript reference) {
        boolean keepsAnything = reference.hasStored()
                || reference.last().outcome().sources().stream().anyMatch(source -> source.kind().isLasting());
        return keepsAnything ? "kept in memory: " + lost : "all state is kept in memory";
    }

    /** Returns the loss that a later request shows by failing. A refusal may be the rightful loss of a session. */
    private Loss lossOf(Exchange failed, Transcript reference, boolean hasLostMemory) {
        String claim = "after a crash and a restart, " + failed.send().name() + " " + failed.result()
                + ", but it succeeds without them";
        boolean isBroken = failed.fate() != Exchange.Fate.REFUSED && reference.hasStored();
        boolean lacksRecords = !missingRecords(reference).isEmpty();
        boolean mayFollowLoss = hasLostMemory && !failed.isBroken();
        if ((isBroken || lacksRecords) && !mayFollowLoss) {
            return Loss.failure(OutcomeDiff.NONE, claim, "later request");
        }
        return Loss.question(OutcomeDiff.NONE, claim, "later request kept in memory",
                topicOfMemory("what " + run.routeOf(failed.send()) + " needs", reference));
    }

    /** Returns the loss of records that no reply shows. They may be written with best effort, as statistics are. */
    private Optional<Loss> unseenLoss(Transcript reference, References references) {
        Predicate<FactSource> isShort = missingRecords(reference)::contains;
        OutcomeDiff difference = references.masks()
                .difference(storedAt(0, run.transcript()).only(isShort), storedAt(0, reference).only(isShort));
        String claim = "a crash loses what " + run.compared().get(0).send().name() + " stores after its reply";
        String topic = "stored after the reply: " + ComparedRun.places(difference);
        return Optional.of(Loss.question(difference, claim, "unread state", topic))
                .filter(any -> !difference.isEmpty());
    }

    /** Returns the tables and events to which the last request adds something only if no crash follows. */
    private Set<FactSource> missingRecords(Transcript reference) {
        Map<FactSource, Integer> lacking = new HashMap<>();
        storedAt(0, reference).counts().forEach((fact, count) -> lacking.merge(fact.source(), count, Integer::sum));
        storedAt(0, run.transcript()).counts()
                .forEach((fact, count) -> lacking.merge(fact.source(), -count, Integer::sum));
        // A job that runs every second adds fewer rows in any run with a restart, whatever the requests are.
        lacking.values().removeIf(count -> count <= 0);
        lacking.keySet().removeIf(source -> !isWrittenForRequest(source, reference));
        return lacking.keySet();
    }

    private static boolean isWrittenForRequest(FactSource source, Transcript reference) {
        return reference.compared().get(0).details().calls().stream()
                .anyMatch(call -> call.isOfRequest() && call.changesPeer()
                        && (source.kind() == FactSource.SourceKind.EVENT || call.namesTable(source.name())));
    }

    /** Returns true if the replies should show stored data, and not just what the service keeps in memory. */
    private boolean wasStored(OutcomeDiff difference, int moment, Transcript reference, Masks masks) {
        Observation stored = storedAt(moment, reference);
        // Events and files cannot be searched for a value, because the service computes its state from them.
        boolean hasEvents = stored.sources().stream().anyMatch(source -> source.kind() == FactSource.SourceKind.EVENT);
        if ((hasEvents && !isFromPlainMemory(difference, reference)) || reference.writesFiles()) {
            return true;
        }
        if (!masks.difference(storedAt(moment, run.transcript()), stored).missing().isEmpty()) {
            return true;
        }
        // Either the stored value is not read, or the write has not replaced the stored value, which now returns.
        return Stream.of(difference.missingValues(), difference.extraValues()).flatMap(side -> side.entrySet().stream())
                .anyMatch(field -> field.getValue().stream().anyMatch(value -> isAmong(stored, field.getKey(), value)));
    }

    /** Returns true if the differing requests ask no actor and make no call, as with the counters of a web server. */
    private static boolean isFromPlainMemory(OutcomeDiff difference, Transcript reference) {
        List<String> names = difference.sources().stream().map(FactSource::name).toList();
        List<Exchange> reads = reference.exchanges().filter(read -> names.contains(read.send().name())).toList();
        // An actor's replies come from the state that it has recovered.
        return !reads.isEmpty() && reads.stream().allMatch(read -> read.status() > 0 && read.details().points().stream()
                .allMatch(HoldPoint.AtLine.class::isInstance));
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

    @Override
    public List<Finding> findingsGiven(References references, Map<Script, Transcript> followUps) {
        return losses(references.runOf(withoutCrash).orElseThrow(), references).stream().map(this::findingOf).toList();
    }

    private Finding findingOf(Loss loss) {
        List<String> sentences = loss.difference.isEmpty() ? List.of()
                : List.of("Compared with a run without the crash: " + ComparedRun.words(loss.difference) + ".");
        return run.finding(loss.headline, loss.kind, loss.difference, sentences);
    }
}
