package dev.heddle.documents;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/**
 * Converts a YAML file to a JSON object, whose member {@code documents} lists the file's documents. If aliases would
 * make these much larger than the file, the object has only the member {@code oversized}.
 */
public final class YamlToJson implements UnaryOperator<String> {
    private static final int MAX_CHARACTERS = 50_000_000;
    /** The size that aliases may add to a file, in nodes and characters. */
    private static final long MAX_GROWTH = 3_000_000;

    /** @throws IllegalArgumentException if the text is malformed */
    @Override
    public String apply(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        // The number of aliases says little, as thirty of them are enough for a billion nodes.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        DumperOptions unused = new DumperOptions();
        Yaml yaml = new Yaml(new DatesAsStrings(options), new Representer(unused), unused, options);
        try {
            if (isOversized(yaml.composeAll(new StringReader(text)), text.length() + MAX_GROWTH)) {
                return "{\"oversized\": true}";
            }
            List<Object> documents = new ArrayList<>();
            yaml.loadAll(text).forEach(documents::add);
            return new ObjectMapper().writeValueAsString(Map.of("documents", documents));
        } catch (YAMLException | IOException e) {
            throw new IllegalArgumentException("malformed YAML: " + e.getMessage().replaceAll("\\s+", " "), e);
        }
    }

    private static boolean isOversized(Iterable<Node> documents, long limit) {
        Deque<Node> pending = new ArrayDeque<>();
        documents.forEach(pending::add);
        long size = 0;
        while (!pending.isEmpty() && size <= limit) {
            Node node = pending.pop();
            if (node instanceof ScalarNode scalar) {
                size += scalar.getValue().length();
            }
            List<Node> children = childrenOf(node);
            size += children.size();
            children.forEach(pending::push);
        }
        return size > limit;
    }

    private static List<Node> childrenOf(Node node) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue().stream().flatMap(entry -> Stream.of(entry.getKeyNode(), entry.getValueNode()))
                    .toList();
        }
        return node instanceof SequenceNode sequence ? sequence.getValue() : List.of();
    }

    private static final class DatesAsStrings extends SafeConstructor {
        DatesAsStrings(LoaderOptions options) {
            super(options);
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
