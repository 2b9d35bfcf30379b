package dev.heddle.requests;

import dev.heddle.requests.convert.OpenApiDocument;
import dev.heddle.requests.convert.OpenApiRequests;
import dev.heddle.requests.convert.PostmanCollection;
import dev.heddle.requests.convert.RequestFiles;
import dev.heddle.requests.convert.RouteList;
import dev.heddle.requests.document.ByteOrderMark;
import dev.heddle.requests.document.DataTree;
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
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The search for a service's requests in its project. */
public final class RequestSearch {
    private static final Pattern OPENAPI = Pattern.compile("(?m)(^|\")(openapi|swagger)\"?\\s*:\\s*[\"']?[23]\\.");
    /** Matches a sign of a Postman file. A collection in the format 1 need not mention Postman. */
    private static final Pattern POSTMAN = Pattern.compile("postman|\"collectionId\"");
    private static final Pattern LOCAL = Pattern.compile("(?i)local|dev|default");
    /** The name of IntelliJ's environment whose values apply to all others. */
    private static final String SHARED_ENVIRONMENT = "$shared";
    private static final long MAX_BYTES = 10_000_000;

    private final ModuleFiles module;
    private final DocumentReader reader;
    private final OwnServer server;
    private final List<String> documentPaths;
    private final Optional<String> csrfHeader;
    private final List<String> skipped = new ArrayList<>();

    /** The result of a search. */
    public sealed interface FoundRequests {}

    /** A request file that works as it is. Its path is relative to the project. */
    public record UsableFile(Path path) implements FoundRequests {}

    /** Requests that must be written to a file. */
    public record NewFile(RequestDraft draft) implements FoundRequests {}

    public RequestSearch(ServiceFacts service, DocumentReader reader) throws IOException {
        this.module = service.files();
        this.reader = reader;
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
        List<Path> files = module.namedWithTests(".*\\.(http|rest)");
        RequestDraft joined = RequestFiles.join(originals(files));
        if (files.size() == 1 && isUsable(files.get(0), joined)) {
            return new UsableFile(module.project().relativize(files.get(0)));
        }
        Source source = files.size() == 1 ? Source.SINGLE_FILE : Source.COLLECTION;
        Optional<RequestDraft> draft = best(List.of(joined)).map(found -> finished(linked(found, source)));
        if (draft.isEmpty()) {
            draft = best(collections()).map(found -> finished(asData(linked(found, Source.COLLECTION))));
        }
        if (draft.isEmpty()) {
            draft = best(documents()).map(found -> finished(asData(found)));
        }
        return new NewFile(draft.orElseGet(() -> routes(documentPaths)));
    }

    /** Returns a phrase for each file that could not be used. */
    public List<String> skipped() {
        return skipped;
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
        for (String body : bodies.stream().filter(OPENAPI.asPredicate()).toList()) {
            try {
                RequestDraft draft = OpenApiRequests.convert("the OpenAPI document that the service serves",
                        OpenApiDocument.parse(body, reader));
                if (!draft.active().isEmpty()) {
                    return finished(asData(server.localize(draft)));
                }
            } catch (IllegalArgumentException | StackOverflowError invalid) {
                // Another path may have a valid document, and the routes remain.
            }
        }
        return routes(List.of());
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

    private RequestDraft routes(List<String> documents) {
        return RouteList.of(server.routes(), documents).completed(server.baseUrl());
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
        boolean knowsRoutes = server.routes().stream().anyMatch(route -> route.method().equals("POST"));
        for (RequestDraft draft : drafts) {
            if (draft.active().isEmpty()) {
                continue;
            }
            Localized localized = server.localize(draft);
            if (knowsRoutes && localized.routed() == 0) {
                skipped.add(draft.origin() + ", but no route for any of its requests");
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
        List<RequestFiles.Original> originals = new ArrayList<>();
        for (Path file : files) {
            originals.add(new RequestFiles.Original(name(file), read(file), environment(file),
                    neighbor -> neighbor(file, neighbor)));
        }
        return originals;
    }

    private Optional<String> neighbor(Path file, String name) {
        try {
            return Optional.of(file.resolveSibling(name)).filter(module.boundary()::hasFile).map(this::read);
        } catch (InvalidPathException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the values of IntelliJ's local environment. The private file is never read, as its values are secret. */
    private Map<String, String> environment(Path requestFile) throws IOException {
        List<Path> files = new ArrayList<>(List.of(requestFile.resolveSibling("http-client.env.json")));
        files.addAll(module.namedWithTests("http-client\\.env\\.json"));
        Map<String, String> values = new LinkedHashMap<>();
        for (Path file : files) {
            Map<String, DataTree> environments = DataTree.ofBody(read(file)).members();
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
            boolean isLocal = environments.size() == 1 || LOCAL.matcher(name).find();
            if (isLocal && !name.equals(SHARED_ENVIRONMENT)) {
                return environments.get(name);
            }
        }
        return DataTree.MISSING;
    }

    private static boolean isLocalPostmanEnvironment(DataTree document) {
        if (!document.get("values").isList()) {
            return false;
        }
        return LOCAL.matcher(document.get("name").text()).find() || document.toString().contains("localhost");
    }

    private List<RequestDraft> collections() throws IOException {
        Map<Path, DataTree> documents = new LinkedHashMap<>();
        for (Path file : module.ofWholeProject().namedWithTests(".*\\.(json|postman_\\w+)")) {
            String text = read(file);
            if (POSTMAN.matcher(name(file)).find() || POSTMAN.matcher(text).find()) {
                documents.put(file, DataTree.ofBody(text));
            }
            if (name(file).contains("postman_collection") && !PostmanCollection.isCollection(documents.get(file))) {
                skipped.add(name(file) + ", but cannot read it as a Postman collection; export it in the format 2.1");
            }
        }
        DataTree environment = documents.values().stream().filter(RequestSearch::isLocalPostmanEnvironment).findFirst()
                .orElse(DataTree.MISSING);
        return documents.entrySet().stream().filter(file -> PostmanCollection.isCollection(file.getValue()))
                .map(file -> PostmanCollection.convert(name(file.getKey()), file.getValue(), environment)).toList();
    }

    private List<RequestDraft> documents() throws IOException {
        List<RequestDraft> drafts = new ArrayList<>();
        for (Path file : module.ofWholeProject().namedWithTests(".*\\.(json|ya?ml)")) {
            if (!OPENAPI.matcher(read(file)).find()) {
                continue;
            }
            String origin = "the OpenAPI document " + name(file);
            try {
                drafts.add(OpenApiRequests.convert(origin, OpenApiDocument.read(file, module.boundary(), reader)));
            } catch (OversizedDocumentException e) {
                throw new OversizedSourceException("cannot read " + origin + ": " + e.getMessage(), e);
            } catch (IllegalArgumentException e) {
                skipped.add(origin + ", but cannot read it: " + e.getMessage());
            }
        }
        return drafts;
    }

    private String name(Path file) {
        return module.project().relativize(file).toString();
    }

    private String read(Path file) {
        try {
            boolean isTooLarge = Files.isRegularFile(file) && Files.size(file) > MAX_BYTES;
            return isTooLarge ? "" : ByteOrderMark.strip(module.read(file)).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
