package dev.heddle.extensions.trials.outcome;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The facts of replies. */
public final class ReadFacts {
    /** The field with the HTTP status. No JSON member has this name in practice. */
    public static final String STATUS = "(status)";

    /** The field with the kind of an actor's reply. */
    public static final String KIND = "(kind)";

    private ReadFacts() {}

    /** Returns the fact that a request has got no reply. */
    public static List<Fact> ofMissingReply(FactSource request) {
        return List.of(status(request, "no reply"));
    }

    private static Fact status(FactSource request, String status) {
        return Fact.of(new FactSource(request.kind(), request.name(), STATUS), new TreeMap<>(Map.of(STATUS, status)));
    }

    /** Returns the facts of an HTTP reply. The body of an error says nothing about the data, and is left out. */
    public static List<Fact> ofHttp(FactSource request, int status, Object body) {
        List<Fact> facts = new ArrayList<>(List.of(status(request, Integer.toString(status))));
        if (status < HttpURLConnection.HTTP_BAD_REQUEST && !"".equals(body)) {
            facts.addAll(Fact.ofDocument(request, body));
        }
        return facts;
    }
}
