package dev.heddle.requests.httpfile;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.heddle.api.HttpReply;
import dev.heddle.harness.schedule.StartDate;
import java.time.Instant;
import java.util.List;

/** A client for tests, which resolves the requests of a file by index and is told their replies. */
final class FileClient {
    static final Instant NOW = Instant.parse("2026-03-01T10:20:30Z");

    private final HttpFile file;
    private ClientVariables variables;

    FileClient(HttpFile file) {
        this.file = file;
        this.variables = ClientVariables.of(file, 1, StartDate.DEFAULT.instant());
    }

    FileClient(String text) {
        this(HttpFile.parse("shop.http", text));
    }

    FileRequest request(int index) {
        return file.requests().get(index);
    }

    List<String> labels() {
        return file.requests().stream().map(FileRequest::label).toList();
    }

    Resolution resolve(int index, long valueSeed) {
        return variables.resolve(request(index), valueSeed, NOW);
    }

    ResolvedRequest sent(int index) {
        return assertInstanceOf(ResolvedRequest.class, resolve(index, 0));
    }

    FileClient reply(int index, HttpReply reply) {
        variables = variables.after(request(index), sent(index), reply);
        return this;
    }

    FileClient reply(int index, String body) {
        return reply(index, new HttpReply(200, body));
    }
}
