package dev.heddle.requests;

import dev.heddle.loading.BundledJars;
import dev.heddle.requests.document.DocumentReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A service with files and libraries, but without a configuration. */
record FakeService(ModuleFiles files, List<String> libraries) implements ServiceFacts {
    static final DocumentReader READER = new DocumentReader(BundledJars::inResources);

    static RequestSearch search(Path project, String... libraries) throws IOException {
        return new RequestSearch(new FakeService(new ModuleFiles(project, Path.of("")), List.of(libraries)), READER);
    }

    @Override
    public boolean uses(String artifact) {
        return libraries.stream().anyMatch(library -> library.matches(artifact));
    }

    @Override
    public Optional<String> setting(String path) {
        return Optional.empty();
    }
}
