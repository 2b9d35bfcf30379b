package dev.heddle.extensions.trials.list;

import dev.heddle.extensions.trials.data.JournalContents;
import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.outcome.FactSource;
import dev.heddle.extensions.trials.outcome.FactSource.SourceKind;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.ObjectDocument;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.property.ActorView;
import dev.heddle.system.property.ProcessView;
import dev.heddle.system.scenario.ScenarioSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The data of a running scenario: what its services hold, and the states of its actors. */
@NullMarked
record ScenarioData(ScenarioSystem system, Supplier<List<OutcomeSource>> ofServices)
        implements ScenarioListSession.SystemData {
    @Override
    public List<OutcomeSource> sources() {
        return Stream.concat(ofServices.get().stream(), Stream.of(new JournalContents(system.journal()))).toList();
    }

    @Override
    public List<Map.Entry<FactSource, Object>> actorStates() {
        return system.world().nodes().stream().filter(node -> node.up() && !node.isServer())
                .flatMap(node -> Carrier.withoutEffect(() -> statesOn(node)).stream()).toList();
    }

    /** Names an actor within a node by its class, because the node of a sharded entity depends on the timing. */
    private List<Map.Entry<FactSource, Object>> statesOn(Node node) {
        List<Map.Entry<FactSource, Object>> states = new ArrayList<>();
        List<Object> actors = new ArrayList<>(system.otherActors(node));
        NodeView view = system.view(node);
        if (view instanceof ProcessView process) {
            actors.addAll(process.objects());
        } else if (view != null) {
            Map<String, Object> fields = new TreeMap<>();
            view.fields((name, value) -> fields.put(name, ObjectDocument.of(value)));
            boolean isSelected = !(view instanceof ActorView own) || own.isSelected();
            SourceKind kind = isSelected ? SourceKind.SELECTED_STATE : SourceKind.PRIVATE_STATE;
            states.add(Map.entry(new FactSource(kind, node.name()), fields));
            if (view instanceof ActorView own) {
                actors.removeIf(actor -> actor == own.actor());
            }
        }
        actors.stream().filter(actor -> actor != null && ApplicationCode.contains(actor.getClass().getName()))
                .forEach(actor -> states.add(Map.entry(privateStateOf(actor), ObjectDocument.ofFields(actor))));
        return states;
    }

    private static FactSource privateStateOf(Object actor) {
        return new FactSource(SourceKind.PRIVATE_STATE, ApplicationCode.simpleName(actor.getClass().getName()));
    }

    @Override
    public List<String> ignoredNames() {
        return system.definition().spec.ignoredFields;
    }

    @Override
    public Optional<Object> deserialize(StoredObject.Serialized stored) {
        return system.deserialize(stored);
    }
}
