package dev.heddle.extensions.trials.list;

import dev.heddle.api.NodeSpec;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.extensions.trials.data.OutcomeSources;
import dev.heddle.extensions.trials.play.ListSession;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.world.World;
import dev.heddle.system.scenario.ListClient;
import dev.heddle.system.scenario.ScenarioSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A scenario's list of requests, which is a file or commands in order. */
@NullMarked
public record ScenarioList(Optional<ListedFile> file, List<ListedRequest> ofFile) implements ListClient.Factory {
    /** @throws IllegalArgumentException if the scenario's file cannot be read */
    public static Optional<ListClient.Factory> of(ScenarioSpec scenario) {
        if (scenario.requestFile == null && scenario.listedCommands.isEmpty()) {
            return Optional.empty();
        }
        Optional<ListedFile> file = Optional.ofNullable(scenario.requestFile).map(ListedFile::new);
        List<NodeSpec<?>> application = scenario.nodes().stream().filter(node -> !ScenarioSpec.isServer(node)).toList();
        return Optional.of(new ScenarioList(file, file.map(listed -> listed.requests(application)).orElse(List.of())));
    }

    @Override
    public ListClient newClient(ScenarioSystem system) {
        return new ListSender(system);
    }

    private final class ListSender extends OutcomeSources implements ListClient, ListSession.Source {
        private final ScenarioSystem system;
        private @Nullable ScenarioListSession session;

        ListSender(ScenarioSystem system) {
            super(system.world().port().calls());
            this.system = system;
        }

        @Override
        public ScenarioListSession session() {
            if (session == null) {
                Instant start = system.world().beginsAt(system.definition().date).instant();
                session = new ScenarioListSession(file, new ScenarioData(system, this::all), start);
            }
            return session;
        }

        @Override
        public Optional<Request> request(String command, int operation) {
            World world = system.world();
            Duration elapsed = Duration.ofNanos(world.nowNanos() - World.EPOCH_NANOS);
            return session().fileClient().flatMap(client -> client.call(command, operation, elapsed))
                    .map(call -> origin -> new FileRequestSender(origin, world).send(call));
        }
    }
}
