package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentFile;
import dev.heddle.requests.document.DocumentReader;
import dev.heddle.requests.document.OversizedDocumentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the parts of other files into the document that refers to them. Each schema is copied once, to the member
 * {@code definitions}, because schemas refer to each other in many ways. Any other part replaces its reference. A
 * reference to a URL, or to a file that the project lacks, becomes empty.
 */
final class ReferencedFiles {
    private static final String DEFINITIONS = "definitions";
    private static final int MAX_DEPTH = 255;

    private final Optional<DocumentFile> main;
    private final DocumentReader reader;
    private final ExpansionBudget budget;
    private final Map<DocumentFile, DataTree> parsed = new HashMap<>();
    /** The schemas of other files, in the order of their first reference. */
    private final List<FilePart> schemas = new ArrayList<>();
    private final Map<FilePart, String> schemaNames = new HashMap<>();
    /** The parts that are being copied in place. */
    private final Set<FilePart> open = new HashSet<>();
    private final Set<String> broken = new LinkedHashSet<>();

    private record FilePart(DocumentFile file, String pointer) {}

    /** The kind of value that a place in a document has. */
    private enum ValueKind {
        SCHEMA, NAMED_SCHEMAS, OTHER;

        ValueKind ofMember(String key) {
            if (this != OTHER || key.equals("schema")) {
                return SCHEMA;
            }
            return key.equals("schemas") || key.equals(DEFINITIONS) ? NAMED_SCHEMAS : OTHER;
        }
    }

    /** @param main the document's file, if it has one */
    ReferencedFiles(Optional<DocumentFile> main, DocumentReader reader, ExpansionBudget budget) {
        this.main = main;
        this.reader = reader;
        this.budget = budget;
    }

    /** Returns the main document, which must be an object, with only references to itself. */
    DataTree bundled(DataTree document) throws IOException {
        Map<String, Object> members = copyOfMembers(document, main, ValueKind.OTHER, 0);
        Map<String, Object> definitions = new LinkedHashMap<>();
        DataTree.of(members.get(DEFINITIONS)).members()
                .forEach((name, schema) -> definitions.put(name, schema.content().orElse(null)));
        for (int i = 0; i < schemas.size(); i++) {
            definitions.put(schemaNames.get(schemas.get(i)), copy(schemas.get(i), ValueKind.SCHEMA, 2));
        }
        members.put(DEFINITIONS, definitions);
        return DataTree.of(members);
    }

    /** Returns the references that have become empty. */
    Set<String> broken() {
        return broken;
    }

    private Object copy(DataTree value, Optional<DocumentFile> file, ValueKind kind, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new OversizedDocumentException("with the files that it refers to, it is nested more than " + MAX_DEPTH
                    + " levels deep; flatten it", null);
        }
        if (!open.isEmpty()) {
            budget.spend(value.text());
        }
        if (value.get("$ref").isScalar()) {
            return referenced(value, file, kind, depth);
        }
        if (value.isList()) {
            List<Object> items = new ArrayList<>();
            for (DataTree item : value.items()) {
                items.add(copy(item, file, kind, depth + 1));
            }
            return items;
        }
        return value.isObject() ? copyOfMembers(value, file, kind, depth) : value.content().orElse(null);
    }

    private Map<String, Object> copyOfMembers(DataTree object, Optional<DocumentFile> file, ValueKind kind, int depth)
            throws IOException {
        Map<String, Object> members = new LinkedHashMap<>();
        for (Map.Entry<String, DataTree> member : object.members().entrySet()) {
            members.put(member.getKey(), copy(member.getValue(), file, kind.ofMember(member.getKey()), depth + 1));
        }
        return members;
    }

    private Object referenced(DataTree value, Optional<DocumentFile> from, ValueKind kind, int depth)
            throws IOException {
        String reference = value.get("$ref").text();
        String name = reference.split("#", 2)[0];
        String pointer = reference.substring(name.length());
        Optional<DocumentFile> file = name.isEmpty() ? from : from.flatMap(own -> own.sibling(name));
        if (!name.isEmpty() && file.isEmpty()) {
            broken.add(reference);
            return Map.of();
        }
        if (!file.equals(main)) {
            FilePart part = new FilePart(file.orElseThrow(), pointer);
            if (kind != ValueKind.SCHEMA) {
                return copy(part, kind, depth + 1);
            }
            pointer = "#/" + DEFINITIONS + "/" + schemaNames.computeIfAbsent(part, this::addSchema);
        }
        // From OpenAPI 3.1 on, a reference may have other keywords beside it.
        Map<String, Object> members = copyOfMembers(value, from, kind, depth);
        members.put("$ref", pointer);
        return members;
    }

    private String addSchema(FilePart schema) {
        schemas.add(schema);
        return "heddle-schema-" + schemas.size();
    }

    private Object copy(FilePart part, ValueKind kind, int depth) throws IOException {
        DataTree value = OpenApiDocument.at(parsed(part.file), part.pointer);
        if (!value.exists() || !open.add(part)) {
            broken.add(part.file.name() + part.pointer);
            return Map.of();
        }
        Object copy = copy(value, Optional.of(part.file), kind, depth);
        open.remove(part);
        return copy;
    }

    private DataTree parsed(DocumentFile file) throws IOException {
        if (!parsed.containsKey(file)) {
            String text = file.text();
            budget.allowFor(text);
            try {
                parsed.put(file, reader.jsonOrYaml(text));
            } catch (OversizedDocumentException e) {
                throw new OversizedDocumentException(file.name() + ": " + e.getMessage(), e);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(file.name() + ": " + e.getMessage(), e);
            }
        }
        return parsed.get(file);
    }
}
