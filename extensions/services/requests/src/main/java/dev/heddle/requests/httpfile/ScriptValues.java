package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.ExchangeValue.InBody;
import dev.heddle.requests.httpfile.ExchangeValue.InHeader;
import dev.heddle.requests.httpfile.ExchangeValue.MatchedGroup;
import dev.heddle.requests.httpfile.ExchangeValue.MessageSide;
import dev.heddle.requests.httpfile.ExchangeValue.WholeBody;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Computed;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Lifetime;
import dev.heddle.requests.httpfile.Term.Reference;
import dev.heddle.requests.httpfile.Term.Varying;
import dev.heddle.requests.httpfile.Term.Verbatim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A parser for the plain expressions of a script: literals, parts of the response, variables, and their concatenation.
 * Any other expression yields a {@link Computed} term.
 */
final class ScriptValues {
    private static final Pattern EMBEDDED = Pattern.compile("\\$\\{([^}]+)}");
    private static final List<String> GETTERS =
            List.of("client . global . get (", "request . variables . get (", "request . environment . get (");
    private static final List<Term> EMPTY_STRING = List.of(new Verbatim(""));
    private static final ExchangeValue PARSED_BODY = new InBody(MessageSide.RESPONSE, BodyPath.ROOT);
    /** The limits of a plain expression. Locals that each use the previous one twice could fill the memory. */
    private static final int MAX_DEPTH = 50;
    private static final int MAX_PARTS = 1000;
    private static final int MAX_ARGUMENT_TOKENS = 50;

    private final ScriptTokens tokens;
    private final Map<String, List<Term>> locals;
    private final int request;
    private final boolean ignoresDefaults;
    private int openOperands;

    /** @param request the index of the request to which the script belongs */
    ScriptValues(ScriptTokens tokens, Map<String, List<Term>> locals, int request, boolean ignoresDefaults) {
        this.tokens = tokens;
        this.locals = locals;
        this.request = request;
        this.ignoresDefaults = ignoresDefaults;
    }

    /** Parses the longest plain expression. The caller checks what follows it. */
    List<Term> expression() {
        List<List<Term>> alternatives = new ArrayList<>(List.of(concatenation()));
        while (tokens.isAt("||") || tokens.isAt("??")) {
            tokens.skip(1);
            if (ignoresDefaults) {
                tokens.skipToEndOfItem();
                break;
            }
            List<Term> fallback = concatenation();
            // An empty default would hide that the value is missing.
            if (!fallback.equals(EMPTY_STRING)) {
                alternatives.add(fallback);
            }
        }
        List<Term> value = alternatives.size() == 1 ? alternatives.get(0) : List.of(new Varying("", alternatives));
        return partsOf(value, 1) > MAX_PARTS ? computed() : value;
    }

    /** Counts the terms at any depth. Returns more than the limit if they are nested too deeply. */
    private static long partsOf(List<Term> terms, int depth) {
        long parts = depth > MAX_DEPTH ? MAX_PARTS + 1 : terms.size();
        for (int i = 0; i < terms.size() && parts <= MAX_PARTS; i++) {
            if (terms.get(i) instanceof Varying varying) {
                parts += varying.alternatives().stream().mapToLong(each -> partsOf(each, depth + 1)).sum();
            }
        }
        return parts;
    }

    private List<Term> concatenation() {
        boolean isText = ScriptTokens.isString(tokens.peek(0));
        List<Term> terms = new ArrayList<>(operand());
        while (tokens.isAt("+")) {
            tokens.skip(1);
            isText |= ScriptTokens.isString(tokens.peek(0));
            if (!isText || terms.size() > MAX_PARTS) {
                // Without a string, this may be an addition.
                return computed();
            }
            terms.addAll(operand());
        }
        return terms;
    }

    private List<Term> operand() {
        if (openOperands == MAX_DEPTH) {
            return computed();
        }
        openOperands++;
        List<Term> value = primary();
        openOperands--;
        while (tokens.isAt(".") || tokens.isAt("[")) {
            if (tokens.isAt(". toString ( )")) {
                tokens.skip(4);
            } else if (tokens.isAt(". match (") && value.size() == 1 && value.get(0) instanceof CapturedValue text) {
                tokens.skip(3);
                value = matchedGroup(text.value());
            } else if (value.size() == 1 && value.get(0) instanceof CapturedValue captured
                    && captured.value() instanceof InBody body && body.path().steps().size() < MAX_DEPTH) {
                value = member(body.path());
            } else {
                return computed();
            }
        }
        return value;
    }

    /** Parses the rest of {@code text.match(/regex/)[1]}. */
    private List<Term> matchedGroup(ExchangeValue text) {
        String literal = tokens.next();
        if (!literal.matches("/.+/") || !tokens.isAt(") [") || !tokens.peek(2).matches("\\d")) {
            return computed();
        }
        tokens.skip(2);
        int group = Integer.parseInt(tokens.next());
        String regex = literal.substring(1, literal.length() - 1);
        if (!hasGroup(regex, group)) {
            return computed();
        }
        ExchangeValue source = text.equals(PARSED_BODY) ? new WholeBody(MessageSide.RESPONSE) : text;
        return closedBy("]", List.of(new CapturedValue(request, new MatchedGroup(source, regex, group))));
    }

    private static boolean hasGroup(String regex, int group) {
        try {
            return group <= Pattern.compile(regex).matcher("").groupCount();
        } catch (PatternSyntaxException onlyValidInJavaScript) {
            return false;
        }
    }

    private List<Term> member(BodyPath parent) {
        if (tokens.isAt(". [")) {
            tokens.skip(1);
        }
        String opening = tokens.next();
        String key = tokens.next();
        if (opening.equals(".")) {
            return tokens.isAt("(") ? computed() : inBody(parent.then(key));
        }
        if (ScriptTokens.isFixedString(key)) {
            return closedBy("]", inBody(parent.then(ScriptTokens.unquote(key))));
        }
        return key.matches("\\d+") ? closedBy("]", inBody(parent.then(key))) : computed();
    }

    /** Returns a member of a value, which must be a part of the reply's body. */
    List<Term> memberOf(List<Term> object, String name) {
        return object.size() == 1 && object.getFirst() instanceof CapturedValue(_, InBody body)
                ? inBody(body.path().then(name)) : computed();
    }

    private List<Term> primary() {
        if (tokens.isAt("response .")) {
            tokens.skip(2);
            return partOfResponse();
        }
        if (tokens.isAt("JSON . parse (")) {
            tokens.skip(4);
            return closedBy(")", operand());
        }
        if (tokens.isAt("String (")) {
            tokens.skip(2);
            return closedBy(")", expression());
        }
        if (tokens.isAt("jsonPath ( response . body ,")) {
            tokens.skip(6);
            return jsonPath();
        }
        if (tokens.isAt("Date . now ( )")) {
            tokens.skip(5);
            DynamicValue millis = (random, now) -> Long.toString(now.toEpochMilli());
            return List.of(new Dynamic("$timestamp", millis, Lifetime.REQUEST, 0));
        }
        if (GETTERS.stream().anyMatch(tokens::isAt) && ScriptTokens.isFixedString(tokens.peek(6))) {
            tokens.skip(6);
            return closedBy(")", List.of(new Reference(ScriptTokens.unquote(tokens.next()), tokens.line())));
        }
        return single(tokens.next());
    }

    private List<Term> single(String token) {
        if (token.equals("(")) {
            return closedBy(")", expression());
        }
        if (ScriptTokens.isFixedString(token)) {
            return List.of(new Verbatim(ScriptTokens.unquote(token)));
        }
        if (ScriptTokens.isString(token)) {
            return template(ScriptTokens.unquote(token));
        }
        if (token.matches("\\d.*|true|false")) {
            return List.of(new Verbatim(token));
        }
        if (token.equals("null")) {
            return EMPTY_STRING;
        }
        if (locals.containsKey(token)) {
            return locals.get(token);
        }
        return token.startsWith("$") ? dynamic(token) : computed();
    }

    private List<Term> partOfResponse() {
        if (tokens.isAt("body")) {
            tokens.skip(1);
            return inBody(BodyPath.ROOT);
        }
        boolean isSingle = tokens.isAt("headers . valueOf (");
        boolean isList = tokens.isAt("headers . valuesOf (");
        if (!(isSingle || isList) || !ScriptTokens.isFixedString(tokens.peek(4))) {
            return computed();
        }
        tokens.skip(4);
        InHeader header = new InHeader(MessageSide.RESPONSE, ScriptTokens.unquote(tokens.next()));
        List<Term> value = List.of(new CapturedValue(request, header));
        if (isSingle) {
            return closedBy(")", value);
        }
        // A reply holds the values of a repeated header as one string.
        return closedBy(tokens.isAt(") . join") ? ") . join ( )" : ") [ 0 ]", value);
    }

    private List<Term> jsonPath() {
        if (!ScriptTokens.isFixedString(tokens.peek(0))) {
            return computed();
        }
        String path = ScriptTokens.unquote(tokens.next());
        return closedBy(")", BodyPath.parse(path).map(this::inBody).orElseGet(this::computed));
    }

    private List<Term> dynamic(String first) {
        StringBuilder name = new StringBuilder(first);
        while (tokens.isAt(".") && !tokens.isAt(". toString")) {
            name.append(tokens.next()).append(tokens.next());
        }
        if (tokens.isAt("(")) {
            for (int i = 0; i < MAX_ARGUMENT_TOKENS && tokens.hasNext() && !tokens.peek(-1).equals(")"); i++) {
                name.append(tokens.next());
            }
        }
        return List.of(new Reference(name.toString(), tokens.line()));
    }

    private List<Term> template(String text) {
        List<Term> terms = new ArrayList<>();
        Matcher embedded = EMBEDDED.matcher(text);
        int end = 0;
        while (embedded.find()) {
            ScriptTokens inner =
                    new ScriptTokens((embedded.group(1) + ";").lines().map(tokens.line()::withText).toList());
            ScriptValues values = new ScriptValues(inner, locals, request, ignoresDefaults);
            terms.add(new Verbatim(text.substring(end, embedded.start())));
            terms.addAll(values.closedBy(";", values.expression()));
            end = embedded.end();
        }
        terms.add(new Verbatim(text.substring(end)));
        return terms;
    }

    /** Skips the tokens that must follow a value, and returns the value. */
    List<Term> closedBy(String closing, List<Term> value) {
        if (!tokens.isAt(closing)) {
            return computed();
        }
        tokens.skip(closing.split(" ").length);
        return value;
    }

    private List<Term> inBody(BodyPath path) {
        return List.of(new CapturedValue(request, new InBody(MessageSide.RESPONSE, path)));
    }

    private List<Term> computed() {
        return List.of(new Computed(tokens.line()));
    }
}
