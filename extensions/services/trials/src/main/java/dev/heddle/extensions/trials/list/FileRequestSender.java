package dev.heddle.extensions.trials.list;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.requests.httpfile.ResolvedRequest;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.process.HttpCommand;
import dev.heddle.system.scenario.ListClient;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sender of a request file's requests. It finds their server, and follows redirects as the editors' clients do. */
record FileRequestSender(ListClient.Origin origin, World world) {
    /** The status with which the client itself answers a request that lacks a value from an earlier reply. */
    private static final int FAILED_DEPENDENCY = 424;
    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> TO_GET = Set.of(301, 302, 303);
    private static final Set<Integer> TO_SAME_METHOD = Set.of(307, 308);

    /** Matches a redirect that stands for a refusal. The page at its end would look like a success. */
    private static final Pattern TO_LOGIN = Pattern.compile("(?i).*(log-?in|sign-?in|auth|error|denied).*");

    /** Sends a request. Returns false if there is no server for it yet. */
    boolean send(FileCall call) {
        Optional<InetSocketAddress> server = serverFor(call.address());
        if (call.request().isEmpty()) {
            origin.replied().accept(new HttpReply(FAILED_DEPENDENCY, "not sent: no reply has supplied its variables"));
            return true;
        }
        if (server.isEmpty()) {
            return false;
        }
        send(call.request().get(), server.get(), origin.turnedAway(), response -> {
            Unsimulated.run(() -> call.replied().accept(response));
            String location = response.headers().get("Location");
            origin.replied().accept(new HttpReply(Integer.parseInt(response.word(1)), response.text(),
                    location == null ? Map.of() : Map.of("Location", location)));
        });
        return true;
    }

    /**
     * Returns the server for a request: the first of these that exists.
     *
     * <ol>
     * <li>The fake service with the file's host, such as an issuer of tokens.
     * <li>This process, if it listens on the file's port.
     * <li>Another process that listens on the file's port.
     * <li>Any open port, preferably of this process. The file's port is then that of the user's machine.
     * </ol>
     */
    private Optional<InetSocketAddress> serverFor(InetSocketAddress named) {
        int port = named.getPort();
        Node service = world.node(named.getHostString());
        if (service != null && service.isService()) {
            return origin.process().jvm().tcp().portsOf(service).stream().findFirst()
                    .map(open -> InetSocketAddress.createUnresolved(service.name(), open));
        }
        List<InetSocketAddress> open = openPortsOwnFirst();
        for (InetSocketAddress server : open) {
            if (server.getPort() == port) {
                return Optional.of(server);
            }
        }
        return open.stream().findFirst();
    }

    private List<InetSocketAddress> openPortsOwnFirst() {
        List<InetSocketAddress> ownPorts = new ArrayList<>();
        List<InetSocketAddress> otherPorts = new ArrayList<>();
        for (InetSocketAddress server : origin.ports().open()) {
            if (server.getHostString().equals(origin.process().node().name())) {
                ownPorts.add(server);
            } else {
                otherPorts.add(server);
            }
        }
        return Stream.concat(ownPorts.stream(), otherPorts.stream()).toList();
    }

    /** @param turnedAway runs if the server closes the connection without reading the request */
    private void send(ResolvedRequest request, InetSocketAddress server, Runnable turnedAway,
            Consumer<HttpMessage> replied) {
        HttpCommand first =
                new HttpCommand(request.method(), server.getPort(), request.target(), request.headers(),
                        request.body());
        send(first, server, turnedAway, response -> follow(first, response, server, MAX_REDIRECTS, replied));
    }

    private void send(HttpCommand request, InetSocketAddress server, Runnable turnedAway,
            Consumer<HttpMessage> replied) {
        Node node = world.node(server.getHostString());
        request.send(origin.process().jvm().tcp().connectClient(node, server.getPort()), server.getPort(), turnedAway,
                replied);
    }

    private void follow(HttpCommand request, HttpMessage response, InetSocketAddress server, int redirectsLeft,
            Consumer<HttpMessage> replied) {
        Optional<HttpCommand> next = redirect(request, response);
        if (next.isEmpty() || redirectsLeft == 0) {
            replied.accept(response);
            return;
        }
        send(next.get(), server, () -> {}, redirected -> {
            // The ids and the cookies of the first response are the ones that later requests need.
            Stream.of("Location", "Set-Cookie").filter(response.headers()::containsKey)
                    .forEach(name -> redirected.headers().putIfAbsent(name, response.headers().get(name)));
            follow(next.get(), redirected, server, redirectsLeft - 1, replied);
        });
    }

    private static Optional<HttpCommand> redirect(HttpCommand request, HttpMessage response) {
        int status = Integer.parseInt(response.word(1));
        String target = response.headers().getOrDefault("Location", "").replaceFirst("^https?://localhost(:\\d+)?", "");
        if (!target.startsWith("/")) {
            return Optional.empty();
        }
        if (TO_SAME_METHOD.contains(status)) {
            return Optional
                    .of(new HttpCommand(request.method(), request.port(), target, request.headers(), request.body()));
        }
        boolean isFollowed = TO_GET.contains(status) && !TO_LOGIN.matcher(target).matches();
        return isFollowed ? Optional.of(new HttpCommand("GET", request.port(), target, request.headers(), ""))
                : Optional.empty();
    }
}
