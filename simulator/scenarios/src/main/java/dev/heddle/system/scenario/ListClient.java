package dev.heddle.system.scenario;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.client.EntryPoints;
import dev.heddle.system.service.FakeListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The sender of a scenario's list of requests in one execution. */
@NullMarked
public interface ListClient extends FakeListener {
    /** A scenario's list, which all workers share. */
    interface Factory {
        /** Returns the requests that come from a file. */
        List<ListedRequest> ofFile();

        ListClient newClient(ScenarioSystem system);
    }

    /** A request on its way to a process. */
    interface Request {
        /** Sends the request. Returns false if the application has no server for it yet. */
        boolean send(Origin origin);
    }

    /**
     * The process from which a request is sent.
     *
     * @param turnedAway runs if the server closes the connection without reading the request
     */
    record Origin(SimulatedProcess process, EntryPoints ports, Runnable turnedAway, Consumer<HttpReply> replied) {}

    /** Returns the request that a command stands for, if it comes from a file. */
    Optional<Request> request(String command, int operation);
}
