package dev.heddle.requests;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.heddle.harness.schedule.StartDate;
import dev.heddle.requests.RequestSearch.NewFile;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.httpfile.ClientVariables;
import dev.heddle.requests.httpfile.HttpFile;
import dev.heddle.requests.httpfile.ResolvedRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The result of a search in a project. */
record DraftedProject(RequestDraft draft, List<String> warnings) {
    static DraftedProject of(Path project) throws IOException {
        RequestSearch search = FakeService.search(project);
        return new DraftedProject(((NewFile) search.find()).draft(), search.takeWarnings());
    }

    /** Searches a project with one more file, which is then removed. */
    static DraftedProject with(Path project, String name, byte[] content) throws IOException {
        Path file = Files.write(project.resolve(name), content);
        try {
            return of(project);
        } finally {
            Files.delete(file);
        }
    }

    static DraftedProject with(Path project, String name, String text) throws IOException {
        return with(project, name, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the first request, as a client would send it from the written file. */
    ResolvedRequest firstSent() {
        HttpFile file = HttpFile.parse("requests.http", draft.text());
        Instant start = StartDate.DEFAULT.instant();
        return assertInstanceOf(ResolvedRequest.class,
                ClientVariables.of(file, 1, start).resolve(file.requests().get(0), 0, start));
    }
}
