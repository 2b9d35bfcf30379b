package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.search.ledger.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The behavior of a scenario's listed requests in serial runs, as plain data that workers share.
 *
 * @param run the plain serial run, at the pace of all trials
 */
record ListSurvey(SerialRun run, Masks masks, Resetting resetting, Reads reads, Writes writes) {

    /**
     * The requests that show the state, as far as they do more than query.
     *
     * @param writing the names of the GETs that write
     * @param fromMemory the names of the requests whose replies may come from a cache or an actor, or whose effects may
     *     be hidden there
     * @param probes see {@link Script.ServiceTraits#probes}
     * @param queries the probes that change nothing, so that they may be sent at any time
     */
    record Reads(List<String> writing, Set<String> fromMemory, List<ListedSend> probes, List<ListedSend> queries) {}

    /**
     * The effects of the requests, by their indexes in the list.
     *
     * @param effects the sources that each request changes
     * @param elsewhere the successes of the requests that do nothing at their own place in the list
     * @param evidence the ledger's entries on whether the effects are visible
     * @param restartShowsFiles true if the state is kept only in files, and the search may restart the service
     */
    record Writes(Map<Integer, Set<FactSource>> effects, Map<Integer, Success> elsewhere, Ledger evidence,
            boolean restartShowsFiles) {}

    /** @param state the number of listed requests after which the request has succeeded */
    record Success(int state, Exchange exchange) {}

    /** @param loginAge the age up to which a login is known to stay valid */
    record Resetting(DataReset reset, Duration loginAge) {}

    /** Returns the masks that every comparison starts with. Two runs are too few to tell a choice from a salt. */
    Masks givenMasks() {
        return run.exchanges().stream().anyMatch(Exchange::choosesAtRandom) ? masks.onlyOfTimes() : masks;
    }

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

    Set<FactSource> effectsOf(int index) {
        return writes.effects.getOrDefault(index, Set.of());
    }

    Optional<Success> successElsewhere(int index) {
        return Optional.ofNullable(writes.elsewhere.get(index));
    }

    /** Returns the state in which a request does its work, if there is one. */
    Optional<Success> successOf(int index) {
        return successElsewhere(index)
                .or(() -> Optional.of(new Success(index, exchange(index))).filter(own -> own.exchange.succeeded()));
    }

    int size() {
        return run.exchanges().size();
    }

    /** Returns a script with the waits that the service needs. */
    Script script(List<ListedSend> setup, Perturbation perturbation) {
        boolean stateless = reset() == DataReset.ROWS && !isAboutMemory(perturbation);
        List<String> unread =
                Stream.concat(reads.writing.stream(), reads.fromMemory.stream().filter(any -> stateless)).toList();
        boolean restarts = meetsInFiles(perturbation);
        // A probe that writes a file could repair what the restart is to show.
        List<ListedSend> probes = reads.probes.stream()
                .filter(probe -> !stateless && !(restarts && exchange(indexOf(probe)).writesFile())).toList();
        Script.ServiceTraits traits = new Script.ServiceTraits(stateless, unread, probes, restarts);
        return new Script(setup, perturbation, run.script().waits(), traits);
    }

    /** Returns true for a pair of requests that both write the files in which the service keeps its state. */
    private boolean meetsInFiles(Perturbation perturbation) {
        return perturbation instanceof Perturbation.Overlap && writes.restartShowsFiles
                && perturbation.sends().stream().allMatch(send -> exchange(indexOf(send)).writesFile());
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
        return reads.fromMemory.contains(send.name()) || effectsOf(indexOf(send)).stream()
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
