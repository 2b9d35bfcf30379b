package dev.heddle.system.httpfile;

import dev.heddle.api.HttpReply;
import java.time.Instant;

/** The values that a client knows after some replies. */
public final class ClientVariables {
    public static ClientVariables of(HttpFile file, long seed) {
        throw new UnsupportedOperationException();
    }

    public Resolution resolve(FileRequest request, long valueSeed, Instant now) {
        throw new UnsupportedOperationException();
    }

    public ClientVariables after(FileRequest request, ResolvedRequest sent, HttpReply reply) {
        throw new UnsupportedOperationException();
    }
}
