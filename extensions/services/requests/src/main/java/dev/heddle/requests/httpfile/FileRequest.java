package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Lifetime;
import java.util.List;

/** One request of a file, before its variables are filled in. */
public final class FileRequest {
    /** The names of a request. */
    record RequestNames(String label, String kind, String title) {}

    /** The labels of the requests that this one reads from, and the values that others read from it. */
    record RequestLinks(List<String> needs, List<String> logins, List<CapturedValue> captures) {}

    private final int line;
    private final RequestTemplate template;
    private final RequestNames names;
    private final RequestLinks links;

    FileRequest(int line, RequestTemplate template, RequestNames names, RequestLinks links) {
        this.line = line;
        this.template = template;
        this.names = names;
        this.links = links;
    }

    /** Returns the 1-based number of the line with the method and the URL. */
    public int line() {
        return line;
    }

    public String method() {
        return template.method();
    }

    /**
     * Returns the method, path and query, as in <code>POST /deposits/{{wallet.id}}/25</code>. The label has no secrets,
     * and is unique in the file: a repeated one ends with {@code #2}, {@code #3} and so on.
     */
    public String label() {
        return names.label();
    }

    /** Returns the method and path, with an asterisk for each id and each variable that is not constant. */
    public String kind() {
        return names.kind();
    }

    /** Returns the text after the {@code ###} above the request, without secrets, or an empty string. */
    public String title() {
        return names.title();
    }

    /** Returns the body as it is written, with the names of its variables. */
    public String body() {
        return TermLists.show(template.body());
    }

    /** Returns the host from the URL or the {@code Host} header, or an empty string if there is no constant one. */
    public String host() {
        String host = address().host();
        return host.contains("{{") ? "" : host;
    }

    /** Returns the port from the URL or the {@code Host} header, or 0 if none is written. */
    public int port() {
        return address().port();
    }

    private RequestUrl address() {
        RequestUrl url = RequestUrl.parse(TermLists.show(template.url()));
        if (!url.host().isEmpty()) {
            return url;
        }
        return template.headers().stream().filter(header -> header.name().equalsIgnoreCase("Host")).findFirst()
                .map(header -> RequestUrl.parse(TermLists.show(header.value()))).orElse(url);
    }

    /** Returns the labels of the earlier requests whose replies this request reads directly, in the file's order. */
    public List<String> needs() {
        return links.needs();
    }

    /** Returns those of the {@linkplain #needs needed requests} that supply a credential. */
    public List<String> logins() {
        return links.logins();
    }

    /** Returns true if another request reads this request's reply. */
    public boolean captures() {
        return !links.captures().isEmpty();
    }

    /** Returns true if the request has random values or times of its own, which differ each time that it is sent. */
    public boolean hasUniqueValues() {
        return TermLists.find(Dynamic.class, template.terms()).stream()
                .anyMatch(dynamic -> dynamic.lifetime() == Lifetime.REQUEST);
    }

    RequestTemplate template() {
        return template;
    }

    List<CapturedValue> capturedValues() {
        return links.captures();
    }

    @Override
    public String toString() {
        return label();
    }
}
