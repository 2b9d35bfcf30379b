package dev.heddle.extensions.trials.list;

import dev.heddle.requests.httpfile.ResolvedRequest;
import dev.heddle.system.http.HttpMessage;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A request of a file on its way to a process.
 *
 * @param request empty if it needs a value that no reply has supplied
 * @param address the host and the port that the file names; they may be empty and 0
 * @param replied receives the final response
 */
public record FileCall(Optional<ResolvedRequest> request, InetSocketAddress address, Consumer<HttpMessage> replied) {}
