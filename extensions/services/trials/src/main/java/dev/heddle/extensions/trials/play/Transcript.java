package dev.heddle.extensions.trials.play;

import dev.heddle.extensions.trials.outcome.Observation;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import java.util.List;
import java.util.stream.Stream;

/**
 * The record of one run of a script, as plain data.
 *
 * @param compared the requests of the perturbation, in the order of {@link Perturbation#sends}
 * @param observations the outcomes after the perturbation, earliest first
 */
public record Transcript(List<Exchange> setup, List<Exchange> compared, List<Sample> observations, Progress progress) {
    /** The transcript of a run that has ended before its script. */
    public static final Transcript UNFINISHED = new Transcript(List.of(), List.of(), List.of(), Progress.CUT_SHORT);

    /** The extent to which a run has followed its script. */
    public enum Progress {
        COMPLETE,
        /** The point of the hold, or the call of the fault, has not come. */
        MISSED,
        /** The fault was injected, but has hit nothing, and may still be pending. */
        NO_EFFECT,
        /** The system has not started, or was too busy for time to pass. */
        CUT_SHORT
    }

    /**
     * The outcome at one moment.
     *
     * @param seconds the time since the last reply
     * @param reads the requests that were sent to observe it
     * @param probes the script's {@linkplain Script.ServiceTraits#probes probes}, if this is the last moment
     */
    public record Sample(long seconds, Observation outcome, List<Exchange> reads, List<Exchange> probes) {

        /** Returns true if the given read or probe has got a server error, or no reply. */
        public boolean fails(ListedSend read) {
            return Stream.concat(reads.stream(), probes.stream())
                    .anyMatch(exchange -> exchange.send().equals(read) && exchange.isBroken());
        }

        public boolean hasBrokenRead() {
            return reads.stream().anyMatch(Exchange::isBroken);
        }
    }

    /** Returns all requests after the setup. */
    public Stream<Exchange> exchanges() {
        Stream<Exchange> observing = observations.stream()
                .flatMap(sample -> Stream.concat(sample.reads.stream(), sample.probes.stream()));
        return Stream.concat(compared.stream(), observing);
    }

    public boolean writesFiles() {
        return Stream.concat(setup.stream(), compared.stream()).anyMatch(Exchange::writesFile);
    }

    /** Returns true if the requests have written a file, a row or an event. */
    public boolean hasStored() {
        return writesFiles() || observations.stream().flatMap(sample -> sample.outcome.sources().stream())
                .anyMatch(source -> source.kind().isStored());
    }

    public boolean isComplete() {
        return progress == Progress.COMPLETE;
    }

    public Sample last() {
        return observations.getLast();
    }
}
