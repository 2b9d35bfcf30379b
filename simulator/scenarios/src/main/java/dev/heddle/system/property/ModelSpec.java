package dev.heddle.system.property;

import dev.heddle.api.SequentialModel;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.invariants.linearizability.SequentialSpec;
import dev.heddle.system.command.KeptReply;
import dev.heddle.system.definition.Definition;
import java.util.HashMap;
import java.util.Map;

/** An adapter from a {@link SequentialModel} to a specification for the engine, which sees commands only as text. */
final class ModelSpec<S> implements SequentialSpec<S> {
    /** The size of the cache of parsed commands. Searches apply the same few commands repeatedly. */
    private static final int MAX_KNOWN = 1_000;

    private final Definition scenario;
    private final S initial;
    private final SequentialModel<S> model;
    private final Map<String, Object> messages = new HashMap<>();

    public ModelSpec(Definition scenario, S initial, SequentialModel<S> model) {
        this.scenario = scenario;
        this.initial = initial;
        this.model = model;
    }

    @Override
    public S initial() {
        return initial;
    }

    @Override
    public S step(S state, String command, Reply reply) {
        if (messages.size() > MAX_KNOWN) {
            messages.clear();
        }
        Object message = messages.computeIfAbsent(command, scenario.clientCommands()::command);
        return model.step(state, message, reply == null ? null : KeptReply.in(reply));
    }
}
