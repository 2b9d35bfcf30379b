package dev.heddle.report.page;

import dev.heddle.harness.support.text.BidiControls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills HTML templates, and writes their content security policies. */
final class Document {
    private static final Pattern PLACEHOLDER = Pattern.compile("@[a-z]+@");

    private Document() {}

    /** Returns a template resource with its placeholders replaced. The parts are inserted verbatim. */
    static String filled(String template, Map<String, String> parts) {
        return PLACEHOLDER.matcher(resource(template))
                .replaceAll(placeholder -> Matcher.quoteReplacement(parts.get(placeholder.group())));
    }

    /** Returns a content security policy that allows only the given style and script. */
    static String policy(String script, String style) {
        return "default-src 'none'; script-src '" + hash(script)
                + "'; style-src '" + hash(style) + "'; base-uri 'none'; form-action 'none'";
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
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

    /** Wraps HTML in a link, unless the link is null. */
    static String linked(String link, String html) {
        return link == null ? html : "<a href=\"" + escaped(link) + "\">" + html + "</a>";
    }

    /** Escapes a string for HTML, between tags and in attributes. */
    static String escaped(String text) {
        return BidiControls.escape(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                .replace("\"", "&quot;").replace("'", "&#39;");
    }
}
