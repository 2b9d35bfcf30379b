package dev.heddle.requests;

import dev.heddle.requests.convert.RequestFiles;
import dev.heddle.requests.convert.RouteList;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentFile;
import dev.heddle.requests.document.DocumentReader;
import dev.heddle.requests.document.OversizedDocumentException;
import dev.heddle.requests.draft.CsrfLinks;
import dev.heddle.requests.draft.IdLinks;
import dev.heddle.requests.draft.OwnServer;
import dev.heddle.requests.draft.OwnServer.Localized;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import dev.heddle.requests.draft.RequestOrder.Source;
import dev.heddle.requests.httpfile.HttpFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The search for a service's requests in its project. */
public final class RequestSearch {
    /** The name of IntelliJ's environment whose values apply to all others. */
    private static final String SHARED_ENVIRONMENT = "$shared";

    private final ModuleFiles module;
    private final ApiDocuments documents;
    private final OwnServer server;
    private final List<String> documentPaths;
    private final Optional<String> csrfHeader;
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The result of a search. */
    public sealed interface FoundRequests {}

    /** A request file that works as it is. Its path is relative to the project. */
    public record UsableFile(Path path) implements FoundRequests {}

    /** Requests that must be written to a file. */
    public record NewFile(RequestDraft draft) implements FoundRequests {}

    public RequestSearch(ServiceFacts service, DocumentReader reader) throws IOException {
        this.module = service.files();
        documents = new ApiDocuments(module, reader, warnings::add);
        ServiceInterface http = new ServiceInterface(service);
        server = http.server();
        documentPaths = http.documentPaths(server);
        csrfHeader = http.csrfHeader();
    }

    /**
     * Returns the requests from the first of these: request files, Postman, OpenAPI, and the routes.
     *
     * @throws OversizedSourceException if a file is nested too deeply, or its YAML aliases expand to too much data
     */
    public FoundRequests find() throws IOException {
        try {
            return firstSource();
        } catch (StackOverflowError e) {
            throw new OversizedSourceException("a request file, Postman collection or OpenAPI document in the"
                    + " project is nested too deeply; remove it", e);
        }
    }

    private FoundRequests firstSource() throws IOException {
        List<Path> files = module.namedWithTests("(?i).*\\.(http|rest)");
        RequestDraft joined = RequestFiles.join(originals(files));
        if (files.size() == 1 && isUsable(files.get(0), joined)) {
            return new UsableFile(module.project().relativize(files.get(0)));
        }
        Source source = files.size() == 1 ? Source.SINGLE_FILE : Source.COLLECTION;
        Optional<RequestDraft> draft = best(List.of(joined)).map(found -> finished(linked(found, source)));
        if (draft.isEmpty()) {
            draft = best(documents.collections()).map(found -> finished(asData(linked(found, Source.COLLECTION))));
        }
        if (draft.isEmpty()) {
            draft = best(documents.openApiDocuments()).map(found -> finished(asData(found)));
        }
        return new NewFile(draft.orElseGet(() -> routes(documentPaths)));
    }

    /** Returns a message for each file that could not be used, or only in part, since the last call. */
    public List<String> takeWarnings() {
        List<String> taken = List.copyOf(warnings);
        warnings.clear();
        return taken;
    }

    /** Returns the prefix of all of the service's paths, or an empty string. */
    public String contextPath() {
        return server.contextPath();
    }

    /**
     * Returns the requests from the document that the running service has served, or else the routes alone.
     *
     * @param bodies the bodies of the successful replies to the draft that asks for the document
     */
    public RequestDraft fromServedDocument(List<String> bodies) throws IOException {
        return documents.served(bodies).stream().findFirst().map(draft -> finished(asData(server.localize(draft))))
                .orElseGet(() -> routes(List.of()));
    }

    /**
     * Returns a draft that passes on the CSRF token of its replies, or else the draft with its captures corrected.
     *
     * @param replies the reply to each active request, even if it has failed
     * @param successes the successful replies, by the index of their request among the active ones
     */
    public RequestDraft corrected(RequestDraft draft, List<SeenReply> replies, Map<Integer, SeenReply> successes) {
        return new CsrfLinks(draft, replies, successes).linked(csrfHeader)
                .orElseGet(() -> draft.correctedBy(successes));
    }

    /** Returns true if a draft only serves to fetch the service's OpenAPI document. */
    public boolean asksForDocument(RequestDraft draft) {
        return !documentPaths.isEmpty() && draft.equals(routes(documentPaths));
    }

    private RequestDraft routes(List<String> paths) {
        return RouteList.of(server.routes().all(), paths).completed(server.baseUrl());
    }

    private static Localized linked(Localized localized, Source source) {
        return localized.with(IdLinks.link(localized.draft(), source));
    }

    /** Must follow every step that joins or cuts strings, because two harmless parts may form a variable. */
    private static Localized asData(Localized localized) {
        return localized.with(localized.draft().withOnlyHarmlessVariables());
    }

    private RequestDraft finished(Localized localized) {
        return localized.draft().completed(localized.baseUrl()).withoutUnsupported();
    }

    /** Returns the draft that fits the service best. The others may describe its partners. */
    private Optional<Localized> best(List<RequestDraft> drafts) {
        List<Localized> candidates = new ArrayList<>();
        // A service with generated controllers may declare a few reads of its own, such as a redirect.
        boolean knowsRoutes = server.routes().all().stream().anyMatch(route -> route.method().equals("POST"));
        for (RequestDraft draft : drafts) {
            if (draft.active().isEmpty()) {
                continue;
            }
            Localized localized = server.localize(draft);
            if (knowsRoutes && localized.routed() == 0) {
                warnings.add("skipped " + draft.origin() + ": the service has no route for any of its requests");
            } else {
                candidates.add(localized);
            }
        }
        return candidates.stream().max(Comparator.comparingLong(Localized::routed)
                .thenComparingInt(candidate -> candidate.draft().active().size()));
    }

    private boolean isUsable(Path file, RequestDraft draft) {
        try {
            HttpFile.load(file.toString(), ClassLoader.getPlatformClassLoader(), Optional.empty());
        } catch (IllegalArgumentException unsupported) {
            // The copy comments out the request, with this reason.
            return false;
        }
        RequestDraft local = server.localize(draft).draft();
        return server.isAddressedBy(draft) && IdLinks.link(local, Source.SINGLE_FILE).equals(local);
    }

    private List<RequestFiles.Original> originals(List<Path> files) throws IOException {
        List<Path> environments = files.isEmpty() ? List.of() : module.namedWithTests("http-client\\.env\\.json");
        List<RequestFiles.Original> originals = new ArrayList<>();
        for (Path path : files) {
            DocumentFile file = document(path);
            read(file).ifPresent(text -> originals.add(new RequestFiles.Original(name(path), text,
                    environment(file, environments), neighbor -> file.sibling(neighbor).flatMap(this::read))));
        }
        return originals;
    }

    /** Returns the values of IntelliJ's local environment. The private file is never read, as its values are secret. */
    private Map<String, String> environment(DocumentFile requestFile, List<Path> others) {
        Map<String, String> values = new LinkedHashMap<>();
        for (DocumentFile file : Stream.concat(requestFile.sibling("http-client.env.json").stream(),
                others.stream().map(this::document)).toList()) {
            Map<String, DataTree> environments = environmentsIn(file);
            DataTree shared = environments.getOrDefault(SHARED_ENVIRONMENT, DataTree.MISSING);
            for (DataTree environment : List.of(localAmong(environments), shared)) {
                environment.members().forEach((key, value) -> values.putIfAbsent(key, value.text()));
            }
        }
        values.values().removeIf(String::isEmpty);
        return values;
    }

    /** Returns IntelliJ's only environment, or else the first one whose name suggests the author's machine. */
    private static DataTree localAmong(Map<String, DataTree> environments) {
        for (String name : environments.keySet()) {
            boolean isLocal = environments.size() == 1 || ApiDocuments.isLocal(name);
            if (isLocal && !name.equals(SHARED_ENVIRONMENT)) {
                return environments.get(name);
            }
        }
        return DataTree.MISSING;
    }

    private Map<String, DataTree> environmentsIn(DocumentFile file) {
        try {
            return read(file).map(DataTree::ofJsonFile).orElse(DataTree.MISSING).members();
        } catch (OversizedDocumentException e) {
            throw new OversizedSourceException("cannot read " + file.name() + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            warnings.add("cannot read " + file.name() + ": " + e.getMessage());
            return Map.of();
        }
    }

    private DocumentFile document(Path file) {
        return new DocumentFile(file, module.boundary());
    }

    private String name(Path file) {
        return module.project().relativize(file).toString();
    }

    private Optional<String> read(DocumentFile file) {
        try {
            return Optional.of(file.text());
        } catch (IllegalArgumentException e) {
            warnings.add("cannot read " + e.getMessage());
            return Optional.empty();
        }
    }
}
