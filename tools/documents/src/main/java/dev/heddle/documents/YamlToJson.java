package dev.heddle.documents;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Converts a YAML file to a JSON object, whose member {@code documents} lists the file's documents. */
public final class YamlToJson implements UnaryOperator<String> {
    private static final int MAX_CHARACTERS = 50_000_000;
    private static final int MAX_ALIASES = 1_000;

    /** @throws IllegalArgumentException if the text is malformed */
    @Override
    public String apply(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        options.setMaxAliasesForCollections(MAX_ALIASES);
        DumperOptions unused = new DumperOptions();
        Yaml yaml = new Yaml(new DatesAsStrings(options), new Representer(unused), unused, options);
        try {
            List<Object> documents = new ArrayList<>();
            yaml.loadAll(text).forEach(documents::add);
            return new ObjectMapper().writeValueAsString(Map.of("documents", documents));
        } catch (YAMLException | IOException e) {
            throw new IllegalArgumentException("malformed YAML: " + e.getMessage().replaceAll("\\s+", " "), e);
        }
    }

    private static final class DatesAsStrings extends SafeConstructor {
        DatesAsStrings(LoaderOptions options) {
            super(options);
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
