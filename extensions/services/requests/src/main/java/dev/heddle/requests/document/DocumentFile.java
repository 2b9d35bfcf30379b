package dev.heddle.requests.document;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** A file in a user's project from which requests are drafted. */
public record DocumentFile(Path path, ProjectDirectory project) {
    public static final int MAX_MEBIBYTES = 100;

    public DocumentFile {
        path = path.toAbsolutePath().normalize();
    }

    /** Returns the path relative to the project. */
    public String name() {
        return project.root().toAbsolutePath().normalize().relativize(path).toString();
    }

    /** Returns the file that this one names, if the project has it. */
    public Optional<DocumentFile> sibling(String name) {
        try {
            return Optional.of(path.resolveSibling(name).normalize()).filter(project::hasFile)
                    .map(file -> new DocumentFile(file, project));
        } catch (InvalidPathException invalid) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if the file is too large or is not text; the message starts with its name */
    public String text() {
        try {
            return InputText.read(path, name(), MAX_MEBIBYTES).replace("\r\n", "\n").replace('\r', '\n');
        } catch (InputTextException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(name() + ": " + FileErrors.words(e), e);
        }
    }
}
