package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource.SourceKind;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Transcript;
import java.util.List;

/** The rules for the differences that neither a client nor another system depends on. They are questions. */
record Visibility(OutcomeDiff difference, Transcript trial) {

    /** Returns true if only actors' private fields differ, or if events were added that have left no effect. */
    boolean isInternal() {
        OutcomeDiff outside = difference.ignoring(path -> path.source().kind() == SourceKind.PRIVATE_STATE);
        if (outside.isEmpty()) {
            return true;
        }
        boolean onlyAddsEvents = outside.missing().isEmpty()
                && outside.extra().stream().allMatch(fact -> fact.source().kind() == SourceKind.EVENT);
        return onlyAddsEvents && (hasSameState() || hasCompensation(outside.extra()));
    }

    /** Returns the end of a sentence about an {@linkplain #isInternal internal} difference. */
    String words() {
        boolean hasEvents = difference.sources().stream().anyMatch(source -> source.kind() == SourceKind.EVENT);
        return hasEvents ? "further events are stored, which may cancel each other"
                : "an actor's private fields are not";
    }

    private boolean hasSameState() {
        return trial.last().outcome().sources().stream().anyMatch(source -> source.kind().isState())
                && difference.sources().stream().noneMatch(source -> source.kind().isState());
    }

    /** Returns true if one event seems to undo another: it negates its amount, or only this run has its class. */
    private boolean hasCompensation(List<Fact> extra) {
        List<Fact> events = extra.stream().filter(fact -> fact.source().part().isEmpty()).toList();
        return events.size() > 1 && events.stream().anyMatch(
                event -> isOfNewClass(event, events) || events.stream().anyMatch(other -> negates(event, other)));
    }

    private boolean isOfNewClass(Fact event, List<Fact> extra) {
        int stored = trial.last().outcome().only(event.source()::equals).counts().values().stream()
                .mapToInt(Integer::intValue).sum();
        return extra.stream().filter(other -> other.source().equals(event.source())).count() == stored;
    }

    private static boolean negates(Fact event, Fact other) {
        return event.source().equals(other.source()) && other.fields().entrySet().stream()
                .anyMatch(field -> ("-" + field.getValue()).equals(event.fields().get(field.getKey())));
    }
}
