package dev.heddle.requests.document;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The entry to the converters in {@code heddle-documents}. Their libraries are nested jars, which only a separate class
 * loader sees, so no application finds Heddle's Jackson in place of its own.
 */
public final class DocumentReader {
    private static final String PACKAGE = "dev.heddle.documents.";
    private static final String LIBRARIES = "META-INF/heddle/documents/";
    /** Matches a comment, or an object whose first key is quoted. YAML's flow style also starts with a brace. */
    private static final Pattern JSON_START = Pattern.compile("\\s*+(/[/*]|\\{\\s*+[\"/])");

    private final NestedJars jars;
    /** The converters' loader, or null if none was needed yet. */
    private ClassLoader loader;

    /** Access to the jars among Heddle's resources. */
    public interface NestedJars {
        /** Returns the jars in a directory of the resources, as files. */
        List<Path> unpack(String directory) throws IOException;
    }

    /** Creates a reader, which unpacks the libraries when it first needs them. */
    public DocumentReader(NestedJars jars) {
        this.jars = jars;
    }

    /**
     * Returns the documents of an application's settings, which are YAML 1.1.
     *
     * @throws IllegalArgumentException if the text is malformed
     * @throws OversizedDocumentException if it is nested too deeply, or its aliases expand to too much data
     */
    public List<DataTree> settingsYaml(String text) throws IOException {
        return yaml("SettingsYamlLoader", text);
    }

    private List<DataTree> yaml(String converter, String text) throws IOException {
        try {
            return DataTree.of(converter(converter).apply(text)).items();
        } catch (IllegalArgumentException e) {
            if (e.getClass().getName().equals(PACKAGE + "YamlLimitException")) {
                throw new OversizedDocumentException(e.getMessage(), e);
            }
            throw e;
        }
    }

    /**
     * Returns the object in a JSON or YAML 1.2 file.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public DataTree jsonOrYaml(String text) throws IOException {
        if (JSON_START.matcher(text).lookingAt()) {
            return DataTree.ofJsonFile(text);
        }
        return yaml("YamlLoader", text).stream().filter(DataTree::exists).findFirst().orElse(DataTree.MISSING);
    }

    /**
     * Returns a Swagger 2 document as OpenAPI 3, with its references unresolved.
     *
     * @throws IllegalArgumentException if it is not such a document
     */
    public DataTree upgraded(DataTree swagger) throws IOException {
        return DataTree.ofJsonFile((String) converter("SwaggerUpgrade").apply(swagger.toJson()));
    }

    @SuppressWarnings("unchecked")
    private synchronized Function<String, Object> converter(String name) throws IOException {
        if (loader == null) {
            loader = new ConverterLoader(jars.unpack(LIBRARIES));
        }
        try {
            return (Function<String, Object>) loader.loadClass(PACKAGE + name).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IOException("dev.heddle:heddle-documents is not on the classpath", e);
        }
    }

    /** Loads the JDK, the libraries and the converters, and nothing else of Heddle. */
    private static final class ConverterLoader extends URLClassLoader {
        ConverterLoader(List<Path> libraries) throws IOException {
            super(new URL[0], ClassLoader.getPlatformClassLoader());
            for (Path jar : libraries) {
                addURL(jar.toUri().toURL());
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) {
                return super.findClass(name);
            }
            try (InputStream in = DocumentReader.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
