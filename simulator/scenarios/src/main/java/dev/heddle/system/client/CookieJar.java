package dev.heddle.system.client;

import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cookies of one client. They go to all nodes, as if those were behind one load balancer that terminates TLS. */
final class CookieJar {
    private static final String HOST = "application.test";

    private final CookieManager manager = new CookieManager(null, (uri, cookie) -> {
        normalize(cookie);
        return true;
    });

    private static void normalize(HttpCookie cookie) {
        cookie.setDomain(HOST);
        // The JDK would send a cookie that has a Max-Age in the obsolete syntax of RFC 2965.
        cookie.setVersion(0);
        // The JDK only compares prefixes, so that /shop would match /shopping.
        cookie.setPath(asDirectory(cookie.getPath()));
    }

    /** Stores the cookies of the response to a request for the given target, which may have a query. */
    void store(String target, List<String> setCookieHeaders) throws IOException {
        if (!setCookieHeaders.isEmpty()) {
            manager.put(uri(withoutQuery(target)), Map.of("Set-Cookie", setCookieHeaders));
        }
    }

    /** Returns the value of the {@code Cookie} header for a request, or empty if no cookie applies. */
    Optional<String> headerFor(String target) throws IOException {
        List<String> cookies = manager.get(uri(asDirectory(withoutQuery(target))), Map.of()).get("Cookie");
        return cookies.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", cookies));
    }

    /** Adds copies of another jar's cookies that never expire, for a read-back at the end of the execution. */
    void preserve(CookieJar other) {
        for (HttpCookie cookie : other.manager.getCookieStore().getCookies()) {
            HttpCookie copy = (HttpCookie) cookie.clone();
            copy.setMaxAge(-1);
            manager.getCookieStore().add(uri("/"), copy);
        }
    }

    private static String withoutQuery(String target) {
        return target.split("\\?", 2)[0];
    }

    private static String asDirectory(String path) {
        return path.endsWith("/") ? path : path + "/";
    }

    private static URI uri(String path) {
        try {
            return new URI("https", HOST, path.startsWith("/") ? path : "/", null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("invalid path '" + path + "'", e);
        }
    }
}
