package dev.heddle.requests.httpfile;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Lifetime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The values that a client knows after some replies. Instances are immutable. */
public final class ClientVariables {
    private static final int FIRST_ERROR_STATUS = 400;

    private final long seed;
    private final Instant start;
    private final Map<CapturedValue, String> captured;

    private ClientVariables(long seed, Instant start, Map<CapturedValue, String> captured) {
        this.seed = seed;
        this.start = start;
        this.captured = captured;
    }

    /**
     * Returns the variables of a client that has sent nothing. A dynamic value in a file variable is the same in all
     * requests.
     *
     * @param seed the seed for the random values in file variables
     * @param start the current time for file variables
     */
    public static ClientVariables of(HttpFile file, long seed, Instant start) {
        // Two files may name their variables alike. A directory is left out because it differs between machines.
        String fileName = file.name().replaceFirst(".*[/\\\\:]", "");
        return new ClientVariables(Mix64.mix(seed, fileName.hashCode()), start, Map.of());
    }

    /**
     * Fills in the variables of a request.
     *
     * @param valueSeed the seed for the request's own random values; each occurrence gets a different value
     */
    public Resolution resolve(FileRequest request, long valueSeed, Instant now) {
        long requestSeed = Mix64.mix(valueSeed, request.label().hashCode());
        return new RequestResolver(captured, dynamic -> draw(dynamic, requestSeed, now)).resolve(request.template());
    }

    private String draw(Dynamic dynamic, long requestSeed, Instant now) {
        if (dynamic.lifetime() == Lifetime.CLIENT) {
            return dynamic.value().draw(new Rng(Mix64.mix(seed, dynamic.key())), start);
        }
        return dynamic.value().draw(new Rng(Mix64.mix(requestSeed, dynamic.key())), now);
    }

    /**
     * Returns the variables after a reply. A reply with a status of 400 or above changes nothing, and a value that the
     * reply lacks stays as it was.
     */
    public ClientVariables after(FileRequest request, ResolvedRequest sent, HttpReply reply) {
        if (reply.status() >= FIRST_ERROR_STATUS) {
            return this;
        }
        Map<CapturedValue, String> updated = new HashMap<>(captured);
        for (CapturedValue capture : request.capturedValues()) {
            capture.value().read(sent, reply).ifPresent(value -> updated.put(capture, value));
        }
        return new ClientVariables(seed, start, updated);
    }
}
