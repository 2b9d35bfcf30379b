package dev.heddle.requests.httpfile;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A request file in which every variable is known to have a definition.
 *
 * @param requests the requests in the file's order; never empty
 * @param secrets the real secrets that the requests use: values from private environment files, {@code .env} and the
 *     process environment, constant credentials in headers and queries, and variables with a secret's name
 */
public record HttpFile(String name, List<FileRequest> requests, List<String> secrets) {
    public HttpFile {
        requests = List.copyOf(requests);
        secrets = List.copyOf(secrets);
    }

    /**
     * Reads a resource, or else a real file, and the environment files around it.
     *
     * @param environment the name of an environment, or nothing for the default one
     * @throws IllegalArgumentException if the file is absent or invalid; the message is {@code NAME:LINE: problem; fix}
     */
    public static HttpFile load(String name, ClassLoader loader, Optional<String> environment) {
        FileSource source = FileSource.around(name, loader);
        String fileName = name.replaceFirst("^classpath:", "").replaceFirst(".*[/\\\\]", "");
        if (source.isOutside(fileName)) {
            throw new IllegalArgumentException(
                    name + ": a link leads out of the project; copy the request file into the project");
        }
        String text = source.text(fileName, name)
                .orElseThrow(() -> new IllegalArgumentException(name + ": cannot find the request file; specify a"
                        + " classpath resource, or a file relative to the working directory"));
        return read(name, text, source, environment);
    }

    /**
     * Parses a text that includes no other file and needs no environment file.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is {@code NAME:LINE: problem; fix}
     */
    public static HttpFile parse(String name, String text) {
        return read(name, text, new FileSource.Nowhere(), Optional.empty());
    }

    /** Returns true if a line among a request's headers would be read as a header, and as nothing else. */
    public static boolean isPlainHeader(String line) {
        return HttpFileParser.isPlainHeader(line);
    }

    /** Returns true if a line in a body would be sent, rather than be read as a comment, an include or the like. */
    public static boolean isPlainBodyLine(String line) {
        return HttpFileParser.isPlainBodyLine(line);
    }

    private static HttpFile read(String name, String text, FileSource source, Optional<String> environment) {
        ParsedFile parsed = HttpFileParser.parse(name, text, source);
        FileSecrets secrets = new FileSecrets();
        VariableLinker linker = new VariableLinker(parsed, new EnvironmentFiles(name, source, environment), secrets);
        List<RequestTemplate> templates = IntStream.range(0, parsed.requests().size()).mapToObj(linker::link).toList();
        templates.forEach(secrets::addRequest);
        return new HttpFile(name, FileRequests.of(parsed, templates, secrets), secrets.toList());
    }

    /** Returns the name only, because the other components contain secrets. */
    @Override
    public String toString() {
        return name;
    }
}
