package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.Nouns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a value that satisfies a schema. Optional members are included, because generated documents rarely say what
 * is required.
 *
 * @param variant see {@link ScalarSamples#of}
 */
record BodySample(OpenApiDocument document, Variables variables, int variant) {
    private static final int MAX_DEPTH = 5;
    /** The depth at which even required members are left out, because a schema may require itself. */
    private static final int MAX_REQUIRED_DEPTH = 10;
    private static final Pattern SET_BY_SERVER =
            Pattern.compile("(?i)_?id|_links|version|(last_?)?(created|updated|modified)_?(at|on|by|date|time)?");

    /** The values that come from other requests. */
    interface Variables {
        /** Returns the variable for a member, such as {@code {{userId}}} for {@code ownerId}, if there is one. */
        Optional<String> ofMember(String name, boolean isTopLevel);
    }

    /** Returns a body for a media type. */
    Object of(DataTree mediaType) {
        DataTree example = exampleOf(mediaType);
        // Annotations can hold an example only as a string.
        DataTree parsed = DataTree.ofBody(example.text()).or(example);
        return value("", mediaType.get("schema"), parsed, List.of());
    }

    /** Returns a value for a parameter, which has either a schema or a media type. */
    Object ofParameter(String name, DataTree parameter) {
        DataTree described = parameter.get("content").members().values().stream().findFirst().map(document::follow)
                .orElse(parameter);
        return value(name, described.get("schema"), exampleOf(parameter).or(exampleOf(described)), List.of());
    }

    private DataTree exampleOf(DataTree owner) {
        DataTree named = owner.get("examples").members().values().stream().findFirst().map(document::follow)
                .orElse(DataTree.MISSING);
        return owner.get("example").or(named.get("dataValue")).or(named.get("value")).or(named.get("serializedValue"));
    }

    /** @param parents the schemas of the objects around the value */
    private Object value(String name, DataTree declared, DataTree givenExample, List<DataTree> parents) {
        DataTree schema = document.schema(declared);
        DataTree example = givenExample.or(ScalarSamples.suggested(declared)).or(ScalarSamples.suggested(schema));
        document.budget().spend(name + example.text());
        if (schema.has("items") || example.isList()) {
            return list(name, schema, example, parents);
        }
        if (schema.has("properties") || example.isObject() || ScalarSamples.type(schema).equals("object")) {
            return object(schema, example, parents);
        }
        Optional<String> variable = variables.ofMember(name, parents.size() <= 1);
        if (variable.isPresent()) {
            return typed(variable.get(), schema, example);
        }
        if (example.exists() && isUsable(example.content().orElseThrow(), name, schema)) {
            return ScalarSamples.ofExample(example, schema);
        }
        Object sample = ScalarSamples.of(name, schema, variant);
        document.budget().spend(sample.toString());
        return sample;
    }

    private boolean isUsable(Object example, String name, DataTree schema) {
        if (example.equals("") || (example instanceof Double number && !Double.isFinite(number))) {
            return false;
        }
        boolean mustDiffer = variant != 0 && example instanceof String && isFreeText(name, schema);
        return !mustDiffer;
    }

    /** Returns true for a string that must differ from its example in a second thing, and should in an edit. */
    private static boolean isFreeText(String name, DataTree schema) {
        return name.matches("(?i).*(name|title|email|description)") && !schema.has("enum") && !schema.has("const");
    }

    private static Object typed(String variable, DataTree schema, DataTree example) {
        boolean isNumber = schema.has("type") ? ScalarSamples.isNumber(schema)
                : example.content().filter(Number.class::isInstance).isPresent();
        return isNumber ? new BodyText.Unquoted(variable) : variable;
    }

    private Object list(String name, DataTree schema, DataTree example, List<DataTree> parents) {
        DataTree items = document.schema(schema.get("items"));
        if (isRecursive(items, parents)) {
            return List.of();
        }
        // A list may have itself as its items.
        List<DataTree> inner = items.has("items") ? with(parents, schema) : parents;
        if (inner.size() > MAX_REQUIRED_DEPTH && items.has("items") && !example.firstItem().exists()) {
            return List.of();
        }
        List<Object> list = new ArrayList<>(List.of(member(name, schema.get("items"), example.firstItem(), inner)));
        // The items of an example would all get the same id, as another request creates only one thing.
        int given = BodyText.hasVariable(list) ? 1 : example.items().size();
        int count = Math.max(given, ScalarSamples.count(schema.get("minItems")).orElse(1));
        while (list.size() < count) {
            list.add(member(name, schema.get("items"), example.item(list.size()).or(example.firstItem()), inner));
        }
        return list;
    }

    private static List<DataTree> with(List<DataTree> parents, DataTree schema) {
        return Stream.concat(parents.stream(), Stream.of(schema)).toList();
    }

    private Object object(DataTree schema, DataTree example, List<DataTree> parents) {
        List<DataTree> inner = with(parents, schema);
        Map<String, Object> members = new LinkedHashMap<>();
        Set<String> required = schema.get("required").items().stream().map(DataTree::text).collect(Collectors.toSet());
        Map<String, DataTree> declared = new LinkedHashMap<>(schema.get("properties").members());
        example.members().keySet().forEach(name -> declared.putIfAbsent(name, DataTree.MISSING));
        declared.forEach((name, member) -> {
            if (document.schema(member).get("readOnly").or(member.get("readOnly")).isTrue()) {
                return;
            }
            boolean isWanted = example.isObject() ? example.has(name) : isUseful(name, member, inner);
            boolean isRequired = required.contains(name) && inner.size() <= MAX_REQUIRED_DEPTH;
            if (isRequired || isWanted) {
                members.put(name, member(name, member, example.get(name), inner));
            }
        });
        return members;
    }

    /** Returns a member's value. An object that another request creates is named by its id alone. */
    private Object member(String name, DataTree declared, DataTree example, List<DataTree> parents) {
        DataTree schema = document.schema(declared);
        DataTree id = schema.get("properties").get("id");
        if (!id.exists() || isEnvelope(parents)) {
            return value(name, declared, example, parents);
        }
        Optional<String> variable = Nouns.ofName(name).flatMap(noun -> variables.ofMember(noun + "Id", false));
        if (variable.isEmpty()) {
            return value(name, declared, example, parents);
        }
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put("id", typed(variable.get(), document.schema(id), DataTree.MISSING));
        schema.get("required").items().stream().map(DataTree::text).filter(key -> !key.equals("id"))
                .filter(key -> !document.schema(schema.get("properties").get(key)).has("properties"))
                .forEach(key -> reference.put(key, value(key, schema.get("properties").get(key), example.get(key),
                        with(with(parents, schema), schema))));
        return reference;
    }

    private static boolean isEnvelope(List<DataTree> parents) {
        return parents.size() == 1 && parents.get(0).get("properties").size() == 1;
    }

    /** Returns true if an optional member is more likely to be needed than to get the request refused. */
    private boolean isUseful(String name, DataTree declared, List<DataTree> parents) {
        DataTree schema = document.schema(declared);
        if (SET_BY_SERVER.matcher(name).matches()) {
            return name.equals("id") && parents.size() == 1 && variables.ofMember(name, true).isPresent();
        }
        if (name.matches("(?i)parent.*") || schema.get("deprecated").isTrue() || isRecursive(schema, parents)) {
            return false;
        }
        // In a persistent object, a list of others with ids is usually the far end of a relation.
        return !document.schema(schema.get("items")).get("properties").has("id")
                || name.matches("(?i).*(items|lines)");
    }

    private static boolean isRecursive(DataTree schema, List<DataTree> parents) {
        return schema.has("properties") && (parents.size() >= MAX_DEPTH || parents.contains(schema));
    }
}
