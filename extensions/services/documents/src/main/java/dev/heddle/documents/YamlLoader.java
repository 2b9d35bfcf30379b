package dev.heddle.documents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.CoreScalarResolver;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Loads the documents of a YAML 1.2 file as maps, lists, strings, numbers and booleans. Each key is a string, as
 * OpenAPI requires. An instance loads one file.
 *
 * <p>The values are built from the parser's events, because the library's own loader limits neither the nesting nor the
 * size of an alias, and keeps the position of every node in memory.
 */
public final class YamlLoader implements Function<String, Object> {
    /** The same limit as Gson has for JSON. */
    private static final int MAX_DEPTH = 255;
    /** The size that aliases may add to a file, in nodes and characters. */
    private static final long MAX_GROWTH = 20_000_000;
    /** A longer numeral stays a string, as the time to convert it grows with the square of its length. */
    private static final int MAX_NUMERAL_LENGTH = 1_000;
    /** The parser copies the whole of a long word each time that it refills its buffer. */
    private static final int MAX_BUFFER = 1 << 20;
    private static final String MERGE_KEY = "<<";
    private static final ScalarResolver RESOLVER = new CoreSchema().getScalarResolver();
    private static final Map<Tag, ConstructNode> CONSTRUCTORS = new CoreSchema().getSchemaTagConstructors();

    private final Function<String, Object> scalars;
    private final Map<Anchor, LoadedNode> anchors = new HashMap<>();
    private Iterator<Event> events;
    private long growth;

    /**
     * @param size the number of nodes and characters, with all aliases expanded
     * @param height the number of nested collections
     */
    private record LoadedNode(Object value, long size, int height) {
        /** The node of an anchor whose collection has not ended yet. */
        static final LoadedNode OPEN = new LoadedNode(null, MAX_GROWTH + 1, 0);

        LoadedNode containing(LoadedNode child) {
            return new LoadedNode(value, size + child.size, Math.max(height, child.height + 1));
        }
    }

    public YamlLoader() {
        this(YamlLoader::coreScalar);
    }

    /** @param scalars returns the value of a scalar that is not written as a string */
    YamlLoader(Function<String, Object> scalars) {
        this.scalars = scalars;
    }

    /**
     * Returns the list of a text's documents.
     *
     * @throws IllegalArgumentException if the text is malformed
     * @throws YamlLimitException if it is nested too deeply, or its aliases expand to too much data
     */
    @Override
    public List<Object> apply(String text) {
        requirePrintable(text);
        LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(text.length() + 1, MAX_BUFFER)).build();
        events = new Parse(settings).parseString(text).iterator();
        List<Object> documents = new ArrayList<>();
        try {
            while (events.hasNext()) {
                if (events.next() instanceof DocumentStartEvent) {
                    anchors.clear();
                    documents.add(node(events.next(), 0).value);
                }
            }
        } catch (MarkedYamlEngineException e) {
            String position = e.getProblemMark().map(YamlLoader::at).orElse("");
            throw new IllegalArgumentException("malformed YAML" + position + ": " + e.getProblem(), e);
        } catch (YamlEngineException | NumberFormatException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("malformed YAML: " + e.getMessage(), e);
        }
        return documents;
    }

    /** The parser refuses these characters too, but does not say in which line. */
    private static void requirePrintable(String text) {
        text.codePoints().filter(character -> !StreamReader.isPrintable(character)).findFirst().ifPresent(found -> {
            long line = text.substring(0, text.indexOf(found) + 1).lines().count();
            throw new IllegalArgumentException(
                    "malformed YAML at line %d: the character U+%04X is not allowed; remove it".formatted(line, found));
        });
    }

    /** @param depth the number of collections around the node */
    private LoadedNode node(Event first, int depth) {
        if (first instanceof AliasEvent alias) {
            return aliased(alias, depth);
        }
        NodeEvent start = (NodeEvent) first;
        start.getAnchor().ifPresent(anchor -> anchors.put(anchor, LoadedNode.OPEN));
        LoadedNode node = switch (start) {
            case ScalarEvent scalar -> new LoadedNode(scalar(scalar), 1L + scalar.getValue().length(), 0);
            case SequenceStartEvent _ -> sequence(checkedDepth(depth + 1, start));
            default -> mapping(checkedDepth(depth + 1, start));
        };
        start.getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
        return node;
    }

    private LoadedNode aliased(AliasEvent alias, int depth) {
        LoadedNode node = anchors.get(alias.getAlias());
        if (node == null) {
            throw new IllegalArgumentException(
                    "malformed YAML" + at(alias) + ": no anchor &" + alias.getAlias() + " comes before this alias");
        }
        growth += node.size;
        if (growth > MAX_GROWTH) {
            throw new YamlLimitException(
                    "the alias" + at(alias) + " expands to too much data; remove the nested aliases");
        }
        checkedDepth(depth + node.height, alias);
        return node;
    }

    private static int checkedDepth(int depth, Event event) {
        if (depth > MAX_DEPTH) {
            throw new YamlLimitException(
                    "nested more than " + MAX_DEPTH + " levels deep" + at(event) + "; flatten it");
        }
        return depth;
    }

    private Object scalar(ScalarEvent scalar) {
        String text = scalar.getValue();
        boolean isString = scalar.getTag().map(Tag.STR.getValue()::equals).orElse(!scalar.isPlain());
        return isString || text.length() > MAX_NUMERAL_LENGTH ? text : scalars.apply(text);
    }

    private static Object coreScalar(String text) {
        Tag tag = RESOLVER.resolve(text, true);
        // The resolver overlooks the spellings that do not begin with "n".
        if (tag.equals(Tag.NULL) || CoreScalarResolver.NULL.matcher(text).matches()) {
            return null;
        }
        boolean isTyped = tag.equals(Tag.BOOL) || tag.equals(Tag.INT) || tag.equals(Tag.FLOAT);
        return isTyped ? CONSTRUCTORS.get(tag).construct(new ScalarNode(tag, text, ScalarStyle.PLAIN)) : text;
    }

    private LoadedNode sequence(int depth) {
        List<Object> items = new ArrayList<>();
        LoadedNode sequence = new LoadedNode(items, 1, 1);
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            LoadedNode item = node(event, depth);
            items.add(item.value);
            sequence = sequence.containing(item);
        }
        return sequence;
    }

    private LoadedNode mapping(int depth) {
        Map<Object, Object> members = new LinkedHashMap<>();
        LoadedNode mapping = new LoadedNode(members, 1, 1);
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            LoadedNode key = node(event, depth);
            LoadedNode member = node(events.next(), depth);
            if (event instanceof ScalarEvent scalar && scalar.isPlain() && scalar.getValue().equals(MERGE_KEY)) {
                merge(member.value, members);
            } else {
                members.put(event instanceof ScalarEvent scalar ? scalar.getValue() : String.valueOf(key.value),
                        member.value);
            }
            mapping = mapping.containing(key).containing(member);
        }
        return mapping;
    }

    /** Adds the members that a mapping lacks. YAML 1.2 has dropped merge keys, but its tools still accept them. */
    private static void merge(Object source, Map<Object, Object> members) {
        if (source instanceof List<?> sources) {
            sources.forEach(each -> merge(each, members));
        } else if (source instanceof Map<?, ?> others) {
            others.entrySet().stream().filter(other -> !members.containsKey(other.getKey()))
                    .forEach(other -> members.put(other.getKey(), other.getValue()));
        }
    }

    private static String at(Event event) {
        return event.getStartMark().map(YamlLoader::at).orElse("");
    }

    private static String at(Mark mark) {
        return " at line " + (mark.getLine() + 1) + " column " + (mark.getColumn() + 1);
    }
}
