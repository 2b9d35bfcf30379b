package dev.heddle.extensions.init;

import dev.heddle.loading.BundledJars;
import dev.heddle.requests.document.DocumentReader;

/** The process's only reader of YAML and OpenAPI. Each further reader would load the libraries again. */
final class Documents {
    static final DocumentReader READER = new DocumentReader(BundledJars::inResources);

    private Documents() {}
}
