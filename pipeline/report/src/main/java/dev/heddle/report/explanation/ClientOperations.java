package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The requests of an execution's clients, with the steps in which they begin and end. Sessions are left out. */
final class ClientOperations {
    private final Map<Integer, Sent> byNumber = new TreeMap<>();
    private int eventsRead;

    /** A step's index and its simulated time. */
    record Moment(int step, long nanos) {}

    /** One request, which changes when its first reply arrives. */
    static final class Sent {
        final ClientEvent command;
        final ClientRequest request;
        final Moment begin;
        Optional<Moment> end = Optional.empty();
        Optional<Reply> reply = Optional.empty();

        private Sent(ClientEvent command, ClientRequest request, Moment begin) {
            this.command = command;
            this.request = request;
            this.begin = begin;
        }

        boolean hasSucceeded() {
            return reply.filter(one -> !one.error()).isPresent();
        }
    }

    /** Reads the events of the step that has just ended. Returns the requests that have begun or ended in it. */
    List<Sent> read(World world, int step) {
        Moment now = new Moment(step, world.nowNanos() - World.EPOCH_NANOS);
        List<Sent> changed = new ArrayList<>();
        while (eventsRead < world.clients().size()) {
            ClientEvent event = world.clients().get(eventsRead++);
            Sent known = byNumber.get(event.operation());
            if (known != null && known.reply.isEmpty() && event instanceof ClientEvent.Replied replied) {
                known.end = Optional.of(now);
                known.reply = Optional.of(replied.reply());
                changed.add(known);
            } else if (known == null
                    && (event.begins(ClientEvent.Role.COMMAND) || event.begins(ClientEvent.Role.CALL))) {
                Sent sent = new Sent(event, world.port().calls().latestRequest(), now);
                byNumber.put(event.operation(), sent);
                changed.add(sent);
            }
        }
        return changed;
    }

    List<Sent> all() {
        return List.copyOf(byNumber.values());
    }

    Optional<Sent> get(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }
}
