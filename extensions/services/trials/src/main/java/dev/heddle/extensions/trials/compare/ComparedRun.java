package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.OutcomeDiff;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run of a script that is to be judged. */
record ComparedRun(Script script, Transcript transcript, RequestList list) {
    private static final int MAX_CLAUSES = 4;

    ListedRequest.Semantics semanticsOf(ListedSend send) {
        return list.get(send.command()).semantics();
    }

    boolean isRead(ListedSend send) {
        return semanticsOf(send) == ListedRequest.Semantics.READ;
    }

    static List<Fact> repliesOf(Stream<Exchange> exchanges) {
        return exchanges.flatMap(exchange -> exchange.details().replyFacts().stream()).toList();
    }

    /** Returns the facts in the replies to the probes of a run that another run could send too. */
    static List<Fact> probeReplies(Transcript own, Transcript other) {
        List<ListedSend> unsent = other.last().probes().stream()
                .filter(probe -> probe.fate() == Exchange.Fate.NOT_SENT).map(Exchange::send).toList();
        return repliesOf(own.last().probes().stream().filter(probe -> !unsent.contains(probe.send())));
    }

    /** Returns a request without its values. Requests of one kind run the same code, and so have the same bugs. */
    String kindOf(ListedSend send) {
        String kind = routeOf(send);
        // Two edits of different fields can show a bug that two equal requests cannot.
        return send.command().equals(send.name()) ? kind : kind + " of one field";
    }

    /** Like {@link #kindOf}, but the same for a request and for its edits of one field. */
    String routeOf(ListedSend send) {
        return list.get(send.command()).kind();
    }

    /** Returns the requests that took part in the perturbation. */
    List<Exchange> compared() {
        return transcript.compared();
    }

    /** Returns the words of a difference, on one line. */
    static String words(OutcomeDiff difference) {
        List<String> clauses = core(difference).clauses();
        String shown = String.join("; ", clauses.subList(0, Math.min(clauses.size(), MAX_CLAUSES)));
        int omitted = clauses.size() - MAX_CLAUSES;
        return omitted > 0 ? shown + "; and " + Quantity.of(omitted, "more difference") : shown;
    }

    /** Returns the part of a difference that is closest to its cause. A reply mostly repeats what is stored. */
    static OutcomeDiff core(OutcomeDiff difference) {
        boolean reachesOthers = difference.sources().stream().anyMatch(source -> source.kind().isLasting());
        return reachesOthers ? difference.ignoring(path -> path.source().kind().isReply()) : difference;
    }

    /** Returns the places in which a difference is closest to its cause, without their values. */
    static String places(OutcomeDiff difference) {
        OutcomeDiff lasting = difference.only(source -> source.kind().isLasting());
        OutcomeDiff visible = difference.only(source -> source.kind() != FactSource.SourceKind.PRIVATE_STATE);
        return Stream.of(lasting, visible, difference).filter(part -> !part.isEmpty()).findFirst()
                .map(part -> String.join(", ", part.places())).orElse("nothing");
    }

    /** Returns the topic of the question about a refused request that has an effect, with an overlap or without. */
    String refusalTopic(ListedSend send, OutcomeDiff difference) {
        return routeOf(send) + " is refused, but changes " + places(difference);
    }

    /**
     * Returns a finding.
     *
     * @param kind the requests and the effect, which tell this bug from others
     * @param sentences a sentence for each reference
     */
    Finding finding(Headline claim, String kind, OutcomeDiff difference, List<String> sentences) {
        OutcomeDiff core = core(difference);
        List<String> places = core.sources().stream().map(FactSource::name).distinct().toList();
        String firstClause = core.clauses().stream().findFirst().map(": "::concat).orElse("");
        String detail = list.withTitles(claim.text + firstClause);
        Violation violation = new Violation(claim.check.id(), List.of(), kind, detail);
        Evidence evidence = Evidence.ofDifferences(places, sentences.stream().map(list::withTitles).toList());
        // The clauses are for the reader of a list of accepted failures. The digest covers what they leave out.
        String exactly = difference.isEmpty() ? statuses() : words(difference) + " (" + difference.digest() + ")";
        return new Finding(violation.with(evidence), claim.weight, exactly, claim.topic);
    }

    /** Returns the ways in which the compared requests have ended, whatever their order. */
    private String statuses() {
        return compared().stream()
                .map(exchange -> kindOf(exchange.send()) + " "
                        + (exchange.status() > 0 ? exchange.status() : exchange.fate().name().toLowerCase(Locale.ROOT)))
                .sorted().collect(Collectors.joining(", "));
    }

    /**
     * @param text the beginning of the violation's description, which the first difference completes
     * @param topic see {@link Finding#topic}
     */
    record Headline(SelfCheck check, Finding.Weight weight, String text, String topic) {

        static Headline failure(SelfCheck check, String text) {
            return new Headline(check, Finding.Weight.FAILURE, text, "");
        }

        static Headline question(SelfCheck check, String text, String topic) {
            return new Headline(check, Finding.Weight.QUESTION, text, topic);
        }
    }
}
