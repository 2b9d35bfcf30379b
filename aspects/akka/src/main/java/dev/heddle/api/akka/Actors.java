package dev.heddle.api.akka;

import akka.actor.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import dev.heddle.akka.process.ScenarioSettings;
import dev.heddle.api.Client;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.system.cluster.ClusterView;
import dev.heddle.system.cluster.MajoritySurvives;
import dev.heddle.system.cluster.Reunited;
import dev.heddle.system.property.DefinedProperty;
import dev.heddle.system.property.HiddenDifference;
import dev.heddle.system.property.ReadStates;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Nodes, clusters, references and properties for Akka. Intended for static import. All times are simulated. */
public final class Actors {

    private Actors() {}

    /**
     * Describes a node that is an actor, for {@link Scenario#of}. All such nodes share one actor system.
     *
     * @param name the name in schedules and reports
     * @param actor creates the node's actor each time the node starts: a new {@code Actor}, the {@code Behavior} of a
     *     typed actor, or {@code Props}
     */
    public static <A> ActorSpec<A, A> node(String name, ActorFactory<A> actor) {
        return new ActorSpec<>(Objects.requireNonNull(name, "name"), Objects.requireNonNull(actor, "actor"));
    }

    /**
     * Creates a cluster scenario whose nodes {@code n1}, {@code n2} and so on are processes. Heddle creates an actor
     * system for each node.
     *
     * @param application starts the application's actors. Client commands go to the actor that it returns.
     */
    public static ProcessScenario cluster(int size, Function<ActorSystem<Void>, ?> application) {
        ProcessScenario scenario = Scenario.processes(size, () -> {});
        ScenarioSpec spec = ScenarioSpec.of(scenario);
        String[] name = new String[1];
        spec.launcher = () -> {
            // The name depends on settings that the scenario adds later, and is slow to look up.
            if (name[0] == null) {
                name[0] = ScenarioSettings.systemName(spec);
            }
            return application.apply(Adapter.toTyped(akka.actor.ActorSystem.create(name[0])));
        };
        return scenario;
    }

    /** Returns the address of a client. Classic actors can also get it from {@code getSender()}. */
    public static ActorRef ref(Client client) {
        return client.address(ActorRef.class);
    }

    /** Returns the address of a client, for messages to typed actors. */
    public static <M> akka.actor.typed.ActorRef<M> typedRef(Client client) {
        return Adapter.toTyped(ref(client));
    }

    /**
     * Returns the property {@code reunited}: every node of a cluster is up again, and can reach all the others.
     *
     * @param within the time allowed for this once all faults have ended
     * @throws IllegalArgumentException if the time is negative or exceeds 24 days
     */
    public static ProcessScenario.ProcessProperty reunites(Duration within) {
        return DefinedProperty.within(within, Reunited::invariant);
    }

    /** Returns the {@code majority-survives} property, which the keep-majority strategy promises. */
    public static ProcessScenario.ProcessProperty majoritySurvives() {
        return (DefinedProperty) scenario -> new MajoritySurvives("majority-survives", scenario);
    }

    /**
     * Returns the Cluster Sharding entities running on any node, each as its type and id: {@code Cart/17}. Requires a
     * scenario with processes.
     */
    public static List<String> entities(States states) {
        ReadStates reading = (ReadStates) states;
        return reading.read(Clause.value("entities"), reading.members(ClusterView.class).values().stream()
                .flatMap(view -> view.entities().stream()).sorted().toList());
    }

    /**
     * Returns true if all running nodes of a cluster have the same distributed data. Requires a scenario with
     * processes. Only nodes with the same classpath can be compared; the search result reports if some nodes could not
     * be compared.
     */
    public static boolean dataConverges(States states) {
        ReadStates reading = (ReadStates) states;
        Map<ClassLoader, Map<String, Object>> values = new LinkedHashMap<>();
        reading.members(ClusterView.class).forEach((node, view) -> values
                .computeIfAbsent(view.loader(), loader -> new LinkedHashMap<>())
                .put(node, reading.read(ReadValue.of(Clause.of("data on %s", node), node), view.distributedData())));
        if (values.size() > 1) {
            reading.notCovered("dataConverges did not compare nodes that ran different versions or programs");
        }
        Optional<Map<String, Object>> diverged =
                values.values().stream().filter(byNode -> new HashSet<>(byNode.values()).size() > 1).findFirst();
        diverged.ifPresent(byNode -> reading.describeBy(() -> new HiddenDifference("data", byNode).describe()));
        return diverged.isEmpty();
    }
}
