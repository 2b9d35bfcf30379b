package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The check of a plain serial run of commands. Actors have no status codes, so a comparison would mask a reply whose
 * kind depends on the timing, as it masks a salt.
 *
 * @param exchanges the commands of the script, with their replies
 */
record VaryingReplies(Script script, List<Exchange> exchanges, RequestList list) {

    /**
     * Returns a question for each command that gets another kind of reply if the run begins later, or does not pause.
     *
     * @param serialRuns returns the transcript of a serial script
     */
    List<Finding> findings(Function<Script, Transcript> serialRuns) {
        if (exchanges.stream().noneMatch(Exchange::hasReplyOfActor)) {
            return List.of();
        }
        Map<String, Finding> byKind = new LinkedHashMap<>();
        Script.Waits waits = script.waits();
        int shortestPace = Script.Waits.SHORTEST.pace();
        if (waits.pace() > shortestPace) {
            compare(serialRuns.apply(script.with(waits.withPace(shortestPace))),
                    "the commands are " + shortestPace + "s apart, instead of " + waits.pace() + "s", byKind);
        }
        compare(serialRuns.apply(script.with(waits.withStart(waits.start() + Script.Waits.SHIFT_SECONDS))),
                "the same run begins " + Script.Waits.SHIFT_SECONDS + "s later", byKind);
        return List.copyOf(byKind.values());
    }

    private void compare(Transcript other, String circumstance, Map<String, Finding> byKind) {
        for (int i = 0; i < other.setup().size(); i++) {
            Exchange own = exchanges.get(i);
            Exchange repeated = other.setup().get(i);
            if (own.hasReplyOfActor() && repeated.hasReplyOfActor() && !own.repliesLike(repeated)) {
                String kind = list.get(own.send().command()).kind();
                String detail = own.send().name() + " " + own.result() + " in a serial run without faults, but "
                        + repeated.result() + " if " + circumstance;
                Violation violation = new Violation(SelfCheck.SAME_REPLY.id(), List.of(), kind, detail);
                byKind.putIfAbsent(kind, new Finding(violation, Finding.Weight.QUESTION, ""));
            }
        }
    }
}
