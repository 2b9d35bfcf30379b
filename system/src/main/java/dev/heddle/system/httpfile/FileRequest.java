package dev.heddle.system.httpfile;

import java.util.List;

/** One request of a file. */
public record FileRequest(int line, String method, String label, String kind, String host, int port,
        List<String> needs, List<String> logins, boolean captures, boolean hasUniqueValues) {}
