package dev.heddle.report.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/** Fills HTML templates, and writes their content security policies. */
final class Document {
    /** A placeholder and its replacement, which is inserted verbatim. */
    record Part(String mark, String text) {}

    private Document() {}

    /** Fills a template; the parts must be in the order of their placeholders. */
    static String filled(String template, List<Part> parts) {
        StringBuilder page = new StringBuilder();
        int from = 0;
        for (Part part : parts) {
            int at = template.indexOf(part.mark(), from);
            page.append(template, from, at).append(part.text());
            from = at + part.mark().length();
        }
        return page.append(template.substring(from)).toString();
    }

    /** Returns a content security policy that allows only the given style and script, if any. */
    static String policy(String script, String style) {
        return "default-src 'none'; script-src " + (script.isEmpty() ? "'none'" : "'" + hash(script) + "'")
                + "; style-src '" + hash(style) + "'; base-uri 'none'; form-action 'none'";
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns the text of a resource in this package. */
    static String resource(String name) {
        try (InputStream in = Document.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Escapes a text for HTML, between tags and in attributes. */
    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
