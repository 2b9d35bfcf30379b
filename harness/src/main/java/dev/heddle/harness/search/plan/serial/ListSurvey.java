package dev.heddle.harness.search.plan.serial;

import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Script;
import dev.heddle.harness.invariant.outcome.FactSource;
import dev.heddle.harness.invariant.outcome.Masks;
import dev.heddle.harness.run.script.Exchange;
import dev.heddle.harness.run.script.Transcript;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The behavior of a scenario's listed requests in serial runs, as plain data that workers share.
 *
 * @param run the plain serial run, at the pace of all trials
 * @param effects the sources that each write changes, by its index in the list
 * @param unchecked a sentence for each request whose effect or reply no comparison could see
 */
record ListSurvey(SerialRun run, Masks masks, Resetting resetting, Reads reads, Map<Integer, Set<FactSource>> effects,
        List<String> unchecked) {

    /**
     * The names of the reads that do more than query.
     *
     * @param fromMemory those whose replies may come from a cache or an actor
     */
    record Reads(List<String> writing, Set<String> fromMemory) {}

    /** @param loginAge the age up to which a login is known to stay valid */
    record Resetting(DataReset reset, Duration loginAge) {}

    DataReset reset() {
        return resetting.reset;
    }

    /** Returns the requests before the one with the given index. */
    List<ListedSend> before(int index) {
        return run.script().setup().subList(0, index);
    }

    Exchange exchange(int index) {
        return run.exchanges().get(index);
    }

    int size() {
        return run.exchanges().size();
    }

    /** Returns a script with the waits that the service needs. */
    Script script(List<ListedSend> setup, Perturbation perturbation) {
        boolean stateless = reset() == DataReset.ROWS && !isAboutMemory(perturbation);
        List<String> unread =
                Stream.concat(reads.writing.stream(), reads.fromMemory.stream().filter(any -> stateless)).toList();
        return new Script(setup, perturbation, run.script().waits(), new Script.ServiceTraits(stateless, unread));
    }

    private boolean isAboutMemory(Perturbation perturbation) {
        if (perturbation instanceof Perturbation.FailedCall || perturbation.sends().isEmpty()) {
            return false;
        }
        return perturbation instanceof Perturbation.Restart
                || perturbation.sends().stream().allMatch(this::involvesMemory);
    }

    /** Returns true for a read that is answered from memory, and for a request that changes the reply to one. */
    private boolean involvesMemory(ListedSend send) {
        return reads.fromMemory.contains(send.name()) || effects.getOrDefault(indexOf(send), Set.of()).stream()
                .anyMatch(source -> reads.fromMemory.contains(source.name()));
    }

    /** Returns true if a run has been refused what the serial run was granted, as when the last seat is gone. */
    boolean isContradictedBy(Script script, Transcript run) {
        Predicate<ListedSend> hasSucceeded = send -> exchange(indexOf(send)).succeeded();
        if (run.setup().stream().anyMatch(exchange -> !exchange.succeeded() && hasSucceeded.test(exchange.send()))) {
            return true;
        }
        boolean isFaultFree = script.perturbation() instanceof Perturbation.InOrder
                || script.perturbation() instanceof Perturbation.Overlap;
        boolean continuesList = script.perturbation().sends().stream().limit(1).anyMatch(first -> hasSucceeded
                .test(first) && first.command().equals(first.name()) && script.setup().equals(before(indexOf(first))));
        return isFaultFree && continuesList && run.compared().stream().noneMatch(Exchange::succeeded);
    }

    /** Returns the index of a request, or of the request that it is an edit of. */
    int indexOf(ListedSend send) {
        return IntStream.range(0, size()).filter(i -> exchange(i).send().name().equals(send.name())).findFirst()
                .orElseThrow();
    }
}
