package dev.heddle.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The source tree that the architecture tests inspect. */
final class SourceTree {
    private static final List<String> SOURCES = List.of(".java", ".aj");
    private static final List<String> BUILT = List.of("target", "runs", "node_modules");
    private static final Pattern MODULE = Pattern.compile(" *<module>(.*)</module>");

    private SourceTree() {}

    /** Returns the directory of the root pom. */
    static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isRegularFile(directory.resolve("heddle"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    /** Returns the directories of the modules built before the command line, in the order of the root pom. */
    static List<String> modules() {
        return lines(root().resolve("pom.xml")).stream()
                .map(MODULE::matcher)
                .filter(Matcher::matches)
                .map(module -> module.group(1))
                .takeWhile(module -> !module.equals("tools/cli"))
                .toList();
    }

    /** Returns the directories with the classes of all modules, including the command line. */
    static Path[] classes() {
        // The adapter for Pekko is a translation, and the bundles have no classes.
        Stream<String> withClasses =
                modules().stream().filter(module -> !module.matches("aspects/pekko|.*/bundles/.*"));
        return Stream.concat(withClasses, Stream.of("tools/cli"))
                .map(module -> root().resolve(module + "/target/classes/dev")).toArray(Path[]::new);
    }

    /** Returns the texts that an XPath expression selects in a module's POM. */
    static List<String> select(String module, String path) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(root().resolve(module + "/pom.xml").toFile());
        NodeList nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            texts.add(nodes.item(i).getTextContent());
        }
        return texts;
    }

    /** Returns the source files of all modules. */
    static List<Path> sources() {
        return files(SOURCES);
    }

    /** Returns the files with one of these endings, except those that a build or a run has written. */
    static List<Path> files(List<String> endings) {
        try (Stream<Path> files = Files.walk(root())) {
            return files.filter(Files::isRegularFile)
                    .filter(f -> endings.stream().anyMatch(s -> f.toString().endsWith(s)))
                    .filter(f -> !built(root().relativize(f)))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean built(Path file) {
        return StreamSupport.stream(file.spliterator(), false).anyMatch(part -> BUILT.contains(part.toString()));
    }

    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
