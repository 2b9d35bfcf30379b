package dev.heddle.system.httpfile;

import java.util.List;
import java.util.Optional;

/** A parsed request file. */
public record HttpFile(String name, List<FileRequest> requests, List<String> secrets) {
    public static HttpFile load(String name, ClassLoader loader, Optional<String> environment) {
        throw new UnsupportedOperationException();
    }

    public static HttpFile parse(String name, String text) {
        throw new UnsupportedOperationException();
    }
}
