package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Copies the parts of other files into the document that refers to them. Any other reference becomes empty. */
final class ReferencedFiles {
    /** Limits the growth of a document whose files refer to each other in many ways. */
    private static final int MAX_COPIES = 5_000;

    private final Path main;
    private final Predicate<Path> isReadable;
    private final DocumentReader reader;
    private final ExpansionBudget budget = new ExpansionBudget();
    private final Map<Path, DataTree> parsed = new HashMap<>();
    /** The references that are being copied. */
    private final Set<String> open = new HashSet<>();
    private int copies;

    ReferencedFiles(Path main, Predicate<Path> isReadable, DocumentReader reader) {
        this.main = main;
        this.isReadable = isReadable;
        this.reader = reader;
    }

    /** Returns the files around a document that is not in any file. */
    static ReferencedFiles none(DocumentReader reader) {
        return new ReferencedFiles(Path.of("/document"), file -> false, reader);
    }

    /** Returns the main document, given its text, with the parts of other files in place of the references. */
    DataTree inlined(String document) throws IOException {
        return DataTree.of(inlined(parse(document), main));
    }

    private DataTree parse(String text) throws IOException {
        budget.allowFor(text);
        return reader.jsonOrYaml(text);
    }

    private Object inlined(DataTree value, Path file) throws IOException {
        budget.spend(value.text());
        if (value.get("$ref").isScalar()) {
            return referenced(value.get("$ref").text(), file);
        }
        if (value.isList()) {
            List<Object> items = new ArrayList<>();
            for (DataTree item : value.items()) {
                items.add(inlined(item, file));
            }
            return items;
        }
        if (value.isObject()) {
            Map<String, Object> members = new LinkedHashMap<>();
            for (Map.Entry<String, DataTree> member : value.members().entrySet()) {
                budget.spend(member.getKey());
                members.put(member.getKey(), inlined(member.getValue(), file));
            }
            return members;
        }
        return value.content().orElse(null);
    }

    private Object referenced(String reference, Path from) throws IOException {
        String name = reference.replaceFirst("#.*", "");
        String pointer = reference.substring(name.length());
        Path file = name.isEmpty() ? from : from.resolveSibling(name).normalize();
        if (file.equals(main)) {
            return Map.of("$ref", pointer);
        }
        if (!isReadable.test(file)) {
            return Map.of();
        }
        if (copies == MAX_COPIES || open.contains(file + pointer)) {
            return Map.of();
        }
        if (!parsed.containsKey(file)) {
            parsed.put(file, parse(Files.readString(file)));
        }
        copies++;
        open.add(file + pointer);
        Object copy = inlined(OpenApiDocument.at(parsed.get(file), pointer), file);
        open.remove(file + pointer);
        return copy;
    }
}
