package dev.heddle.system.workload;

import dev.heddle.api.Client;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Commands;
import dev.heddle.api.Invocation;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Result;
import dev.heddle.api.WorkloadDefinition;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.workload.definitions.Definitions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands of a workload, and its invariants. */
public final class WorkloadCommands implements Commands {
    /** The share of an operator's actions in asynchronous time, which has no nemesis to mix them in. */
    private static final double ACTION_SHARE = 0.15;

    public final ClientWorkload.Settings settings;
    final OperationText texts;
    private final ClientWorkload.Defined defined;
    private final Nodes nodes;
    private final boolean drawsActions;

    /**
     * The names of a scenario's nodes.
     *
     * @param members those of the application
     * @param receivers those that perform operations
     */
    public record Nodes(List<String> members, List<String> receivers) {}

    public WorkloadCommands(ClientWorkload.Settings settings, Nodes nodes, boolean isAsynchronous) {
        this.settings = settings;
        this.nodes = nodes;
        defined = Definitions.of(settings.data, nodes.receivers);
        texts = new OperationText(settings,
                new OperationTypes(Hooks.required("the workload's types()", defined.definition()::types)));
        drawsActions = isAsynchronous && !settings.actions.isEmpty();
    }

    public WorkloadHistory newHistory() {
        return new WorkloadHistory(texts);
    }

    /** Returns the check of the data, and {@code serves-again}. */
    public List<Invariant> invariants() {
        Function<List<String>, Optional<FinalCheck>> serving = members -> Optional.of(new ServesAgain(texts.types,
                settings.everyNodeServes && !members.isEmpty()
                        ? members.stream().map(List::of).toList()
                        : List.of(nodes.receivers)));
        Invariant servesAgain = new WorkloadInvariant(ServesAgain.ID, this, _ -> _ -> Optional.empty(), serving);
        WorkloadDefinition data = defined.definition();
        // A system that does not serve at all has not lost any data.
        return List.of(servesAgain,
                new WorkloadInvariant(defined.property(), this, data::replyCheck, data::finalCheck));
    }

    /** Returns the nodes that perform operations, except those that an operator may have removed. */
    List<String> receiversAfter(List<Invocation> actions) {
        return nodes.receivers.stream().filter(node -> !isWeakened(node, actions)).toList();
    }

    private boolean isWeakened(String node, List<Invocation> actions) {
        List<Invocation> onNode = actions.stream().filter(one -> one.operation().member().equals(node)).toList();
        for (Invocation one : onNode) {
            Optional<String> undo = settings.actions.stream()
                    .filter(action -> action.name().equals(one.operation().type())).findFirst()
                    .flatMap(ClientWorkload.Action::undo);
            boolean isUndone = onNode.stream().anyMatch(later -> later.hasSucceeded() && one.precedes(later)
                    && undo.equals(Optional.of(later.operation().type())));
            if (undo.isPresent() && !one.hasFailed() && !isUndone) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String next(RandomSource random) {
        if (drawsActions && random.chance(ACTION_SHARE)) {
            String action = settings.actions.get(random.between(0, settings.actions.size() - 1)).name();
            return action + " " + nodes.members.get(random.between(0, nodes.members.size() - 1));
        }
        int key = random.between(1, settings.keys);
        OperationType type = texts.types.draw(random);
        int value = OperationTypes.hasValue(type) ? random.number() : 0;
        return texts.of(new Operation(type.name(), key, value, OperationText.UNSET, ""));
    }

    /** Returns the message for an actor, or else the {@link Operation} itself. */
    @Override
    public Object message(String text, Client client) {
        Operation operation = texts.parse(text);
        return settings.messages == null ? operation : settings.messages.message().apply(operation, client);
    }

    @Override
    public boolean addresses(String node) {
        return nodes.receivers.contains(node);
    }

    @Override
    public String receiver(String text) {
        return settings.messages == null ? "" : settings.messages.path();
    }

    @Override
    public boolean serves(String reply) {
        return reply.startsWith("ok");
    }

    /** Interprets an actor's reply. The value of the returned reply is a {@link Result}. */
    public Reply reply(Object message, String text, boolean isError) {
        if (isError || settings.messages == null) {
            return reply(Result.unknown(text));
        }
        return reply(
                Hooks.required("the workload's result for " + text, () -> settings.messages.result().apply(message)));
    }

    static Reply reply(Result result) {
        return new Reply(StableText.of(OperationText.of(result)), result, result.outcome() != Result.Outcome.OK,
                Reply.NO_STATUS);
    }
}
