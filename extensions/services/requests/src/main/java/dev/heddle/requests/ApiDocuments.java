package dev.heddle.requests;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.ProjectDirectory;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.requests.convert.OpenApiDocument;
import dev.heddle.requests.convert.OpenApiRequests;
import dev.heddle.requests.convert.PostmanCollection;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentFile;
import dev.heddle.requests.document.DocumentReader;
import dev.heddle.requests.document.OversizedDocumentException;
import dev.heddle.requests.draft.RequestDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The Postman collections and OpenAPI documents of a project. Each one that gives no requests causes a warning. */
final class ApiDocuments {
    /** Matches the version in an OpenAPI document, and in few other files. */
    private static final Pattern OPENAPI =
            Pattern.compile("(?m)(openapi|swagger(Version)?)[\"']?\\s*+:\\s*+[\"']?v?\\d|^(openapi|swagger)\\h*+:");
    private static final Pattern OPENAPI_NAME = Pattern.compile("(?i)(openapi|swagger)\\.\\w+");
    /** Matches a sign of a Postman file. A collection in the format 1 need not mention Postman. */
    private static final Pattern POSTMAN = Pattern.compile("(?i)postman|\"collectionId\"");
    private static final Pattern COLLECTION =
            Pattern.compile("(?i)postman_collection|postman\\.com/(json/)?collection");
    private static final Pattern LOCAL = Pattern.compile("(?i)local|dev|default");
    /** An unreadable file up to this size is ignored if nothing in it suggests a document. */
    private static final int MAX_RECOGNIZED_BYTES = 4 << 20;
    private static final String SERVED = "the OpenAPI document that the service serves";

    private final ModuleFiles project;
    private final DocumentReader reader;
    private final Consumer<String> warnings;

    private interface DocumentStep {
        void run() throws IOException;
    }

    ApiDocuments(ModuleFiles module, DocumentReader reader, Consumer<String> warnings) {
        this.project = module.ofWholeProject();
        this.reader = reader;
        this.warnings = warnings;
    }

    /** Returns true if the name of an environment suggests the author's machine. */
    static boolean isLocal(String environment) {
        return LOCAL.matcher(environment).find();
    }

    List<RequestDraft> collections() throws IOException {
        Map<String, DataTree> collections = new LinkedHashMap<>();
        List<DataTree> environments = new ArrayList<>();
        for (DocumentFile file : filesNamed(".*\\.(json|postman_\\w+)")) {
            Optional<String> text = textIf(POSTMAN, POSTMAN.matcher(file.name()).find(), file);
            if (text.isEmpty()) {
                continue;
            }
            attempt(file.name(), () -> {
                DataTree document = PostmanCollection.unwrapped(DataTree.ofJsonFile(text.get()));
                if (PostmanCollection.isCollection(document)) {
                    collections.put(file.name(), document);
                } else if (document.get("values").isList()) {
                    environments.add(document);
                } else if (COLLECTION.matcher(file.name() + " " + document.get("info").get("schema").text()).find()) {
                    throw new IllegalArgumentException("it is no Postman collection; export it in the format 2.1");
                }
            });
        }
        DataTree environment = environments.stream()
                .filter(each -> isLocal(each.get("name").text()) || each.toString().contains("localhost")).findFirst()
                .orElse(DataTree.MISSING);
        List<RequestDraft> drafts = new ArrayList<>();
        for (String name : collections.keySet()) {
            attempt(name, () -> add(PostmanCollection.convert(name, collections.get(name), environment), drafts));
        }
        return drafts;
    }

    List<RequestDraft> openApiDocuments() throws IOException {
        List<RequestDraft> drafts = new ArrayList<>();
        for (DocumentFile file : filesNamed(".*\\.(json|ya?ml)")) {
            boolean hasUsualName = OPENAPI_NAME.matcher(file.path().getFileName().toString()).matches();
            Optional<String> text = textIf(OPENAPI, hasUsualName, file);
            if (text.isEmpty()) {
                continue;
            }
            attempt(file.name(), () -> {
                DataTree tree = reader.jsonOrYaml(text.get());
                if (hasUsualName || tree.has("paths") || !OpenApiDocument.versionOf(tree).isEmpty()) {
                    // The references of a link are relative to its target.
                    DocumentFile real = Files.isSymbolicLink(file.path())
                            ? new DocumentFile(file.path().toRealPath(), file.project())
                            : file;
                    OpenApiDocument document = new OpenApiDocument(text.get(), tree, Optional.of(real), reader);
                    convert("the OpenAPI document " + file.name(), document, drafts);
                }
            });
        }
        return drafts;
    }

    /** Returns the drafts from the OpenAPI documents among the bodies of a service's replies. */
    List<RequestDraft> served(List<String> bodies) throws IOException {
        List<RequestDraft> drafts = new ArrayList<>();
        for (String body : bodies.stream().filter(OPENAPI.asPredicate()).toList()) {
            try {
                convert(SERVED, new OpenApiDocument(body, reader.jsonOrYaml(body), Optional.empty(), reader), drafts);
            } catch (IllegalArgumentException e) {
                warnings.accept("cannot read " + SERVED + ": " + e.getMessage());
            }
        }
        return drafts;
    }

    private void convert(String origin, OpenApiDocument document, List<RequestDraft> drafts) {
        add(OpenApiRequests.convert(origin, document), drafts);
        Set<String> broken = document.brokenReferences();
        if (!broken.isEmpty()) {
            warnings.accept("cannot follow " + Quantity.of(broken.size(), "reference") + " in " + origin + ", such as '"
                    + broken.iterator().next() + "'; each must lead to a value in the project, so check the requests");
        }
    }

    private void add(RequestDraft draft, List<RequestDraft> drafts) {
        if (draft.active().isEmpty()) {
            warnings.accept("skipped " + draft.origin() + ": it has no request that Heddle can send");
        } else {
            drafts.add(draft);
        }
    }

    private List<DocumentFile> filesNamed(String names) throws IOException {
        ProjectDirectory boundary = project.boundary();
        return project.namedWithTests("(?i)" + names).stream().map(file -> new DocumentFile(file, boundary)).toList();
    }

    /** Returns a file's text if it has a sign of a kind of document, or if its name is such a sign. */
    private Optional<String> textIf(Pattern sign, boolean hasName, DocumentFile file) throws IOException {
        try {
            return Optional.of(file.text()).filter(text -> hasName || sign.matcher(text).find());
        } catch (IllegalArgumentException e) {
            // UTF-16 without a byte order mark has a NUL beside each letter.
            if (hasName || Files.size(file.path()) > MAX_RECOGNIZED_BYTES
                    || sign.matcher(InputText.beginning(file.path(), MAX_RECOGNIZED_BYTES).replace("\0", "")).find()) {
                warnings.accept("cannot read " + e.getMessage());
            }
            return Optional.empty();
        }
    }

    private void attempt(String name, DocumentStep step) throws IOException {
        try {
            step.run();
        } catch (OversizedDocumentException e) {
            throw new OversizedSourceException("cannot read " + name + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            warnings.accept("cannot read " + name + ": " + e.getMessage());
        }
    }
}
