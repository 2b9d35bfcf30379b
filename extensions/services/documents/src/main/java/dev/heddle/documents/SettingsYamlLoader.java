package dev.heddle.documents;

import java.util.Set;
import java.util.function.Function;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** A {@link YamlLoader} with the values of YAML 1.1, which Spring Boot uses: {@code on} is true, and 010 is 8. */
public final class SettingsYamlLoader implements Function<String, Object> {
    @Override
    public Object apply(String text) {
        return new YamlLoader(new OlderScalars()::valueOf).apply(text);
    }

    private static final class OlderScalars extends SafeConstructor {
        /** A date stays a string, as in Spring Boot. */
        private static final Set<Tag> TYPED = Set.of(Tag.NULL, Tag.BOOL, Tag.INT, Tag.FLOAT);

        private final Resolver resolver = new Resolver();

        OlderScalars() {
            super(new LoaderOptions());
        }

        Object valueOf(String text) {
            Tag tag = resolver.resolve(NodeId.scalar, text, true);
            ScalarNode node = new ScalarNode(tag, text, null, null, DumperOptions.ScalarStyle.PLAIN);
            return TYPED.contains(tag) ? yamlConstructors.get(tag).construct(node) : text;
        }
    }
}
