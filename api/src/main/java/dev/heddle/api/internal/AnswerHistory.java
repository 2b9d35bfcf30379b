package dev.heddle.api.internal;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import java.util.ArrayList;
import java.util.List;

/** The answers that clients received in one execution, read from their texts as they arrive. */
final class AnswerHistory {
    private final Definition scenario;
    private final List<Object> answers = new ArrayList<>();
    private int seen;

    AnswerHistory(Definition scenario) {
        this.scenario = scenario;
    }

    Definition scenario() {
        return scenario;
    }

    List<Object> upTo(Cluster present) {
        List<ClientEvent> events = present.clients();
        for (; seen < events.size(); seen++) {
            if (events.get(seen) instanceof ClientEvent.Answered answer) {
                answers.add(scenario.commands.answer(answer.text()));
            }
        }
        return answers;
    }
}
