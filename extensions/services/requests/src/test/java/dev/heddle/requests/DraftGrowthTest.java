package dev.heddle.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.heddle.requests.draft.RequestDraft;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work for a draft grows with its document. The measure is allocated memory, which is not a time. */
class DraftGrowthTest {
    private static final String COLLECTION = "{\"info\": {\"_postman_id\": \"1\"}, \"item\": [%s {}]}";
    /** The requests for one kind of thing. Each kind refers to the next one. */
    private static final String ITEMS = """
            {"request": {"method": "POST", "url": "https://example.org/shop/kind%1$d",
              "body": {"mode": "raw", "raw": "{\\"kind%2$dId\\": 17}"}}},
            {"request": {"method": "DELETE", "url": "https://example.org/shop/kind%1$d/17"}},
            """;
    private static final String PATHS = """
              /kind%1$d:
                post:
                  requestBody: {content: {application/json: {schema: {properties: {kind%2$dId: {}}}}}}
                  responses: {201: {headers: {Location: {}}}}
              /kind%1$d/{id}: {delete: {}}
            """;
    private static final String ROUTES = """
            POST /api/kind%1$d Kinds.add()
            DELETE /api/kind%1$d/:id Kinds.remove(id)
            """;

    @TempDir
    private Path project;

    @Test
    void aCollectionIsDraftedInProportion() throws IOException {
        assertProportional(COLLECTION, ITEMS);
    }

    @Test
    void anOpenApiDocumentIsDraftedInProportion() throws IOException {
        assertProportional("openapi: 3.1.0\npaths:\n%s", PATHS);
    }

    private void assertProportional(String document, String part) throws IOException {
        // The first draft also loads classes.
        allocatedBytes(document, part, 2);
        long small = allocatedBytes(document, part, 30);
        long large = allocatedBytes(document, part, 300);
        assertTrue(large < 15 * small, small + " bytes for 30 kinds, but " + large + " for 300");
    }

    private long allocatedBytes(String document, String part, int kinds) throws IOException {
        Files.writeString(project.resolve("routes"), repeated(ROUTES, kinds));
        String text = document.formatted(repeated(part, kinds));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        RequestDraft draft = DraftedProject.with(project, "api.json", text).draft();
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertEquals(2 * kinds, draft.active().size());
        assertEquals("/api", draft.variables().get("baseUrl"));
        return bytes;
    }

    private static String repeated(String part, int kinds) {
        return IntStream.range(0, kinds).mapToObj(kind -> part.formatted(kind, kind + 1)).collect(Collectors.joining());
    }
}
