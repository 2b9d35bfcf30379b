package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.Assignment.AssignmentKind;
import dev.heddle.requests.httpfile.ParsedFile.ParsedRequest;
import dev.heddle.requests.httpfile.RequestTemplate.HeaderTemplate;
import dev.heddle.requests.httpfile.Term.PossibleReference;
import dev.heddle.requests.httpfile.Term.Reference;
import dev.heddle.requests.httpfile.Term.Verbatim;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A parser for the lines of a request file. It reads included bodies and scripts, but looks up no variable. */
final class HttpFileParser {
    private static final String METHODS = "GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|TRACE|QUERY|SEARCH|LOCK|UNLOCK"
            + "|PROPFIND|PROPPATCH|COPY|MOVE|MKCOL|REPORT|PURGE";
    private static final Pattern SEPARATOR = line("\\s*+###.*");
    private static final Pattern COMMENT = line("\\s*+(#|//).*");
    private static final Pattern NAME = line("\\s*+(?:#++|//++)?\\s*+@name(?:\\s*+=\\s*+|\\s++)(.+)");
    private static final Pattern DEFINITION = line("\\s*+@([^\\s=]++)\\s*+=\\s*+(.*)");
    private static final Pattern WITH_METHOD = line("(?i)\\s*+(" + METHODS + ")\\s++(.+)");
    private static final Pattern URL_START =
            line("\\s*+(https?://|/|\\{\\{|localhost\\b|[\\w-]++(\\.[\\w-]++)*+(:\\d|/)"
                    + "|[\\w-]++(\\.[\\w-]++)++(\\s++(#|//)|\\s*+$)).*");
    private static final Pattern URL_CONTINUATION = line("\\s*+[?&].*|\\s++(/.*|HTTP/.*|[\\w.%\\[\\]-]++\\s*+=.*)");
    private static final Pattern URL_COMMENT = line("(?<=\\s)(#|//).*");
    private static final Pattern VERSION = line("(?<!\\S)HTTP/[\\d.]++(\\s++\\(Prior\\s++Knowledge\\))?\\s*+$");
    private static final Pattern OTHER_PROTOCOL =
            line("(?i)\\s*+((WEBSOCKET|GRPC|GRAPHQL)\\s|(GET\\s++)?wss?://|X-Request-Type:\\s*+GraphQL).*");
    private static final Pattern OTHER_FILE = line("\\s*+(run|import)\\s.*");
    private static final Pattern HEADER = line("\\s*+([\\w!$%&'*+.^`|~-]++)\\s*+:\\s*+(.*)");
    private static final Pattern SIGNED_AUTHORIZATION =
            line("(?i)\\s*+Authorization\\s*+:\\s*+(Digest|AWS|COGNITO)\\s++[^\\s=]++\\s++.+");
    private static final Pattern NEXT_REQUEST = line("(" + METHODS + ")\\s++(https?://|/|\\{\\{).*");
    private static final Pattern INCLUDE = line("<(@\\w*+)?\\s++(.+)");
    private static final Pattern PRE_REQUEST_SCRIPT = line("\\s*+<(\\s*+\\{%|\\s++\\S).*");
    private static final Pattern HANDLER = line("\\s*+>(\\s*+\\{%.*|\\s++.+\\.(?i:js)\\s*+)");
    private static final Pattern SAVED_RESPONSE = line("(>>!?|<>)\\s.*");

    private final FileSource source;
    private final Deque<FileLine> lines;
    private final List<ParsedRequest> requests = new ArrayList<>();
    private final List<Assignment> assignments = new ArrayList<>();

    /** The text after the last separator. */
    private String title = "";

    private HttpFileParser(List<FileLine> lines, FileSource source) {
        this.source = source;
        this.lines = new ArrayDeque<>(lines);
    }

    /** Compiles a pattern for one line, in which a Unicode line separator is an ordinary character. */
    private static Pattern line(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL);
    }

    static ParsedFile parse(String name, String text, FileSource source) {
        HttpFileParser parser = new HttpFileParser(FileLine.split(name, text), source);
        while (!parser.lines.isEmpty()) {
            parser.readBlock();
            parser.title = Optional.ofNullable(parser.lines.poll())
                    .map(FileLine::text)
                    .map(separator -> separator.replaceAll("^[\\s#]++|(?<![\\s#])[\\s#]++$", "")).orElse("");
        }
        if (parser.requests.isEmpty()) {
            throw new FileLine(name, 1, "").error("the file has no requests", "add a line such as 'GET /orders'");
        }
        return new ParsedFile(parser.requests, parser.assignments);
    }

    static boolean isPlainHeader(String line) {
        return HEADER.matcher(line).matches() && matchesNone(line, COMMENT, URL_CONTINUATION);
    }

    static boolean isPlainBodyLine(String line) {
        return matchesNone(line, COMMENT, DEFINITION, INCLUDE, HANDLER, SAVED_RESPONSE, NEXT_REQUEST);
    }

    private static boolean matchesNone(String line, Pattern... patterns) {
        return Stream.of(patterns).noneMatch(pattern -> pattern.matcher(line).matches());
    }

    /** Reads the lines up to the next separator. */
    private void readBlock() {
        Optional<String> name = Optional.empty();
        while (isInBlock()) {
            if (isAt(DEFINITION)) {
                readDefinition();
            } else if (isAt(NAME)) {
                name = Optional.of(match(NAME, lines.pop()).group(1).strip());
            } else if (isAt(COMMENT) || isAtBlankLine()) {
                lines.pop();
            } else if (isAt(PRE_REQUEST_SCRIPT)) {
                readScript(AssignmentKind.GLOBAL_BEFORE_REQUEST, requests.size());
            } else {
                readRequest(name);
                readTrailer();
            }
        }
    }

    private void readDefinition() {
        FileLine line = lines.pop();
        Matcher definition = match(DEFINITION, line);
        List<Term> value = TermLists.parse(line.withText(definition.group(2).stripTrailing()));
        assignments.add(new Assignment(definition.group(1), value, AssignmentKind.FILE, requests.size()));
    }

    private void readRequest(Optional<String> name) {
        requireHttp();
        FileLine first = lines.pop();
        if (OTHER_FILE.matcher(first.text()).matches()) {
            throw first.error("'run' and 'import' are unsupported", "copy the requests into this file");
        }
        Matcher withMethod = WITH_METHOD.matcher(first.text());
        boolean hasMethod = withMethod.matches();
        if (!hasMethod && !URL_START.matcher(first.text()).matches()) {
            throw first.error("expected a request, but found " + first.quoted(),
                    "write a method and a URL, or start a comment with '#'");
        }
        String method = hasMethod ? withMethod.group(1).toUpperCase(Locale.ROOT) : "GET";
        List<Term> url = readUrl(hasMethod ? first.withText(withMethod.group(2)) : first);
        List<HeaderTemplate> headers = readHeaders();
        requests.add(new ParsedRequest(first, name, title, new RequestTemplate(method, url, headers, readBody())));
    }

    private List<Term> readUrl(FileLine first) {
        List<Term> url = new ArrayList<>(partOfUrl(first));
        while (isAt(COMMENT) || isAt(URL_CONTINUATION)) {
            boolean isComment = isAt(COMMENT);
            FileLine line = lines.pop();
            if (!isComment) {
                url.addAll(partOfUrl(line));
            }
        }
        return url;
    }

    private static List<Term> partOfUrl(FileLine line) {
        String withoutComment = URL_COMMENT.matcher(line.text()).replaceFirst("");
        String text = VERSION.matcher(withoutComment).replaceFirst("").strip();
        // IntelliJ's formatter writes "name = value &" on each line of a query.
        String compact = text.replaceFirst("^([?&]?[\\w.-]++)\\s++=\\s++", "$1=")
                .replaceFirst("(?<!\\s)\\s++([?&])$", "$1");
        return TermLists.parse(line.withText(compact));
    }

    private List<HeaderTemplate> readHeaders() {
        List<HeaderTemplate> headers = new ArrayList<>();
        while (isInMessage() && !isAtBlankLine()) {
            if (isAt(COMMENT)) {
                lines.pop();
            } else {
                headers.add(readHeader());
            }
        }
        return headers;
    }

    private HeaderTemplate readHeader() {
        requireHttp();
        requireNoSecondRequest();
        FileLine line = lines.pop();
        if (SIGNED_AUTHORIZATION.matcher(line.text()).matches()) {
            throw line.error("Digest and AWS authentication are unsupported", "use Basic or Bearer");
        }
        Matcher header = HEADER.matcher(line.text());
        if (!header.matches()) {
            throw line.error("expected a header, but found " + line.quoted(),
                    "write 'Name: value', or put an empty line before the body");
        }
        return new HeaderTemplate(header.group(1), TermLists.parse(line.withText(header.group(2).stripTrailing())));
    }

    private List<Term> readBody() {
        List<Term> body = new ArrayList<>();
        // The white space since the last text. As in IntelliJ, it is not sent if the body ends there.
        StringBuilder pending = new StringBuilder();
        while (isInMessage()) {
            requireNoSecondRequest();
            if (isAt(COMMENT)) {
                lines.pop();
            } else if (isAtBlankLine()) {
                lines.pop();
                pending.append('\n');
            } else {
                if (!body.isEmpty()) {
                    body.add(new Verbatim(pending + "\n"));
                }
                pending.setLength(0);
                body.addAll(isAt(INCLUDE) ? readInclude() : readBodyLine(pending));
            }
        }
        return body;
    }

    private List<Term> readBodyLine(StringBuilder pending) {
        FileLine line = lines.pop();
        String text = line.text().stripTrailing();
        pending.append(line.text().substring(text.length()));
        return TermLists.parse(line.withText(text));
    }

    private List<Term> readInclude() {
        FileLine line = lines.pop();
        Matcher include = match(INCLUDE, line);
        List<Term> terms = TermLists.parse(line.withText(source.includedBody(include.group(2).strip(), line)));
        if (include.group(1) != null) {
            return terms;
        }
        return terms.stream().map(term -> term instanceof Reference each ? new PossibleReference(each) : term).toList();
    }

    /** Reads the lines between a request's body and the next separator. */
    private void readTrailer() {
        while (isInBlock()) {
            requireNoSecondRequest();
            if (isAt(HANDLER)) {
                readScript(AssignmentKind.GLOBAL_AFTER_REPLY, requests.size() - 1);
            } else if (isAt(DEFINITION)) {
                readDefinition();
            } else if (isAt(COMMENT) || isAt(SAVED_RESPONSE) || isAtBlankLine()) {
                lines.pop();
            } else {
                throw lines.peek().error("unexpected text after the request: " + lines.peek().quoted(),
                        "start the next request with '###', or a comment with '#'");
            }
        }
    }

    private void readScript(AssignmentKind globalKind, int request) {
        FileLine first = lines.pop();
        String rest = first.text().strip().substring(1).strip();
        List<FileLine> script = rest.startsWith("{%")
                ? readInlineScript(first.withText(rest.substring(2)))
                : FileLine.split(rest, source.includedScript(rest, first));
        assignments.addAll(ScriptReader.read(script, request, globalKind));
    }

    private List<FileLine> readInlineScript(FileLine first) {
        List<FileLine> script = new ArrayList<>();
        FileLine line = first;
        while (!line.text().contains("%}")) {
            if (!isInBlock()) {
                throw first.error("the script has no end", "close it with '%}'");
            }
            script.add(line);
            line = lines.pop();
        }
        script.add(line.withText(line.text().substring(0, line.text().lastIndexOf("%}"))));
        return script;
    }

    private void requireHttp() {
        if (isAt(OTHER_PROTOCOL)) {
            throw lines.peek().error("WebSocket, gRPC and GraphQL requests are unsupported",
                    "remove the request, or send a GraphQL query as a POST with a JSON body");
        }
    }

    private void requireNoSecondRequest() {
        if (isAt(NEXT_REQUEST)) {
            throw lines.peek().error("a second request starts without a separator", "put a line with '###' before it");
        }
    }

    private boolean isInBlock() {
        return !lines.isEmpty() && !SEPARATOR.matcher(lines.peek().text()).matches();
    }

    /** Returns true if the next line belongs to the headers or the body. */
    private boolean isInMessage() {
        return isInBlock() && !isAt(HANDLER) && !isAt(SAVED_RESPONSE) && !isAt(DEFINITION);
    }

    private boolean isAt(Pattern pattern) {
        return isInBlock() && pattern.matcher(lines.peek().text()).matches();
    }

    private boolean isAtBlankLine() {
        return lines.peek().text().isBlank();
    }

    /** Returns the groups of a line that is known to match. */
    private static Matcher match(Pattern pattern, FileLine line) {
        Matcher matcher = pattern.matcher(line.text());
        if (!matcher.matches()) {
            throw new IllegalStateException("line " + line.number() + " does not match " + pattern);
        }
        return matcher;
    }
}
