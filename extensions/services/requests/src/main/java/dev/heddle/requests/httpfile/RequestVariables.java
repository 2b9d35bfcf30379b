package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.ExchangeValue.InBody;
import dev.heddle.requests.httpfile.ExchangeValue.InHeader;
import dev.heddle.requests.httpfile.ExchangeValue.MessageSide;
import dev.heddle.requests.httpfile.ExchangeValue.WholeBody;
import dev.heddle.requests.httpfile.ParsedFile.ParsedRequest;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Reference;
import dev.heddle.requests.httpfile.Term.Varying;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** VS Code's references to named requests, such as {@code login.response.body.$.token}. */
final class RequestVariables {
    private static final Pattern REFERENCE = Pattern
            .compile("(?<request>.+?)\\.(?<side>request|response)\\.(?<part>body|headers)(?:\\.|(?=\\[)|$)(?<path>.*)");

    private RequestVariables() {}

    /** Links a reference in the request with the given index. Returns nothing if it is another kind of variable. */
    static Optional<Term> link(Reference reference, List<ParsedRequest> requests, int user) {
        Matcher parts = REFERENCE.matcher(reference.name());
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group("request");
        String path = parts.group("path");
        MessageSide side = parts.group("side").equals("request") ? MessageSide.REQUEST : MessageSide.RESPONSE;
        ExchangeValue value =
                parts.group("part").equals("headers") ? new InHeader(side, path) : inBody(side, path, reference);
        CapturedValue captured = new CapturedValue(latestNamed(name, requests, user, reference.line()), value);
        String shortPath = path.replaceFirst("^(\\$\\.?|\\*)", "");
        String shortName = (name + "." + (shortPath.isEmpty() ? "body" : shortPath)).replace(".[", "[");
        return Optional.of(new Varying(shortName, List.of(List.of(captured))));
    }

    private static ExchangeValue inBody(MessageSide side, String path, Reference reference) {
        if (path.isEmpty() || path.equals("*")) {
            return new WholeBody(side);
        }
        return new InBody(side, BodyPath.parse(path).orElseThrow(() -> reference.line()
                .error("unsupported path '" + path + "'", "use only names and indexes, as in $.items[0].id")));
    }

    private static int latestNamed(String name, List<ParsedRequest> requests, int user, FileLine use) {
        List<Integer> named = IntStream.range(0, requests.size())
                .filter(i -> requests.get(i).name().equals(Optional.of(name))).boxed().toList();
        if (named.isEmpty()) {
            throw use.error("unknown request '" + name + "'", "put '# @name " + name + "' before an earlier request");
        }
        if (named.get(0) >= user) {
            throw requests.get(user).line().error("this request needs the reply to '" + name + "' (line "
                    + requests.get(named.get(0)).line().number() + "), which is not sent before it",
                    "put the requests in the order in which they run");
        }
        return named.stream().filter(index -> index < user).reduce(0, Math::max);
    }
}
