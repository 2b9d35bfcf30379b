package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.requests.httpfile.Assignment.AssignmentKind;
import dev.heddle.requests.httpfile.EnvironmentFiles.EnvironmentValue;
import dev.heddle.requests.httpfile.RequestTemplate.HeaderTemplate;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Computed;
import dev.heddle.requests.httpfile.Term.ConstantValue;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Encoded;
import dev.heddle.requests.httpfile.Term.Lifetime;
import dev.heddle.requests.httpfile.Term.PossibleReference;
import dev.heddle.requests.httpfile.Term.Reference;
import dev.heddle.requests.httpfile.Term.Varying;
import dev.heddle.requests.httpfile.Term.Verbatim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The replacement of variables by their definitions. A name is looked up among the request's own variables, the globals
 * that earlier scripts set, the file variables and the environment, in this order.
 *
 * <p>A global is bound to the requests that set it earlier in the file, not to the one that ran last. A request thus
 * keeps its meaning if it is repeated after others, such as the login of a second user.
 */
final class VariableLinker {
    private static final Pattern OUTSIDE_VARIABLE =
            Pattern.compile("\\$(?<source>processEnv|dotenv|shared|env)(?:\\s+|\\.)(?<indirect>%?)(?<name>\\S+)");
    private static final Pattern URL_STRUCTURE = Pattern.compile("[/?&=]");
    /** The limits for one request. Variables that each use the previous one twice could otherwise fill the memory. */
    private static final int MAX_REFERENCES = 100_000;
    private static final long MAX_CHARACTERS = 50_000_000;
    /** The limits for a whole file. */
    private static final int MAX_EXPANSIONS = 1_000_000;
    private static final long MAX_EXPANDED_CHARACTERS = 100_000_000;
    /** The limit for values within values, which keeps the linker within its stack. */
    private static final int MAX_DEPTH = 200;

    /**
     * The place at which terms are linked.
     *
     * @param request the index of the request
     * @param key the key from which those of dynamic values are derived
     * @param expanding the indexes of the assignments whose values are being linked, from the outermost inward
     */
    private record LinkScope(int request, Lifetime lifetime, long key, List<Integer> expanding) {
        LinkScope part(long number) {
            return new LinkScope(request, lifetime, Mix64.mix(key, number), expanding);
        }
    }

    private final ParsedFile file;
    private final EnvironmentFiles environment;
    private final FileSecrets secrets;
    private final List<String> expandingOutside = new ArrayList<>();
    /** The indexes of the assignments to each name, in ascending order. */
    private final Map<String, List<Integer>> assignmentsByName;
    private int references;
    private long characters;
    private int expansions;
    private long expandedCharacters;
    private int depth;

    VariableLinker(ParsedFile file, EnvironmentFiles environment, FileSecrets secrets) {
        this.file = file;
        this.environment = environment;
        this.secrets = secrets;
        this.assignmentsByName = IntStream.range(0, file.assignments().size()).boxed()
                .collect(Collectors.groupingBy(index -> file.assignments().get(index).name()));
    }

    /** Returns the linked template of the request with the given index. */
    RequestTemplate link(int request) {
        references = 0;
        characters = 0;
        RequestTemplate written = file.requests().get(request).template();
        LinkScope scope = new LinkScope(request, Lifetime.REQUEST, 0, List.of());
        List<Term> url = link(written.url(), scope.part(0));
        List<HeaderTemplate> headers = new ArrayList<>();
        for (HeaderTemplate header : written.headers()) {
            headers.add(new HeaderTemplate(header.name(), link(header.value(), scope.part(1).part(headers.size()))));
        }
        return new RequestTemplate(written.method(), url, headers, link(written.body(), scope.part(2)));
    }

    private List<Term> link(List<Term> terms, LinkScope scope) {
        depth++;
        if (depth > MAX_DEPTH) {
            throw errorAt(scope, "the variables of this request are nested more than " + MAX_DEPTH + " deep");
        }
        List<Term> linked = new ArrayList<>();
        for (int i = 0; i < terms.size(); i++) {
            linked.addAll(link(terms.get(i), scope.part(i)));
        }
        depth--;
        return List.copyOf(linked);
    }

    private IllegalArgumentException errorAt(LinkScope scope, String problem) {
        // A script after the last separator belongs to no request.
        int request = Math.min(scope.request(), file.requests().size() - 1);
        return file.requests().get(request).line().error(problem, "nest fewer variables, or split the file");
    }

    private List<Term> link(Term term, LinkScope scope) {
        if (term instanceof Verbatim literal) {
            characters += literal.text().length();
        }
        if (term instanceof Reference reference) {
            return lookUp(reference, scope).orElseThrow(() -> undefined(reference, scope));
        }
        if (term instanceof PossibleReference possible) {
            Reference reference = possible.reference();
            return lookUp(reference, scope).orElse(List.of(new Verbatim(TermLists.inBraces(reference.name()))));
        }
        if (term instanceof Computed computed) {
            throw computed.line().error("a request needs a value that a script computes: " + computed.line().quoted(),
                    "scripts are not run, so use a literal, response.body.PATH or response.headers.valueOf(NAME)");
        }
        if (term instanceof Dynamic dynamic) {
            return List.of(new Dynamic(dynamic.name(), dynamic.value(), scope.lifetime(), scope.key()));
        }
        if (term instanceof Varying varying) {
            return List.of(new Varying(varying.name(),
                    varying.alternatives().stream().map(alternative -> link(alternative, scope)).toList()));
        }
        return List.of(term);
    }

    private Optional<List<Term>> lookUp(Reference reference, LinkScope scope) {
        references++;
        if (references > MAX_REFERENCES || characters > MAX_CHARACTERS) {
            throw reference.line().error("the variables of a request expand to too much text", "nest fewer variables");
        }
        String name = reference.name();
        if (name.startsWith("%%%")) {
            throw reference.line().error("a variable is encoded more than twice", "write {{%name}}");
        }
        if (name.startsWith("%")) {
            return lookUp(new Reference(name.substring(1), reference.line()), scope)
                    .map(value -> List.of(encoded(name.substring(1), value)));
        }
        if (name.startsWith("$")) {
            return Optional.of(builtIn(reference, scope));
        }
        return RequestVariables.link(reference, file.requests(), scope.request()).map(List::of)
                .or(() -> ofRequest(name, scope))
                .or(() -> global(name, scope))
                .or(() -> ofFile(name, scope))
                .or(() -> environment.variable(name, reference.line())
                        .flatMap(value -> ofEnvironment(reference, value, scope)));
    }

    private Term encoded(String name, List<Term> value) {
        if (!TermLists.isConstant(value)) {
            return new Encoded(name, value);
        }
        String text = TermLists.show(value);
        String encoded = RequestUrl.encodeComponent(text);
        if (secrets.occurIn(value)) {
            secrets.add(encoded);
        }
        return new ConstantValue("%" + name, encoded);
    }

    private Optional<List<Term>> ofRequest(String name, LinkScope scope) {
        List<Integer> own = latestFirst(name, scope,
                each -> each.kind() == AssignmentKind.REQUEST && each.request() == scope.request());
        return own.stream().findFirst().map(index -> named(name, List.of(expand(index, scope))));
    }

    private Optional<List<Term>> global(String name, LinkScope scope) {
        List<List<Term>> alternatives = new ArrayList<>();
        for (int index : latestFirst(name, scope, Assignment::isGlobal)) {
            if (!hasRun(index, scope)) {
                continue;
            }
            boolean isComputed = !TermLists.find(Computed.class, file.assignments().get(index).value()).isEmpty();
            if (isComputed && !alternatives.isEmpty()) {
                break;
            }
            List<Term> value = expand(index, scope);
            alternatives.add(value);
            // A global keeps its earlier value only if a reply fails to supply the new one.
            if (TermLists.find(CapturedValue.class, value).isEmpty()) {
                break;
            }
        }
        return alternatives.isEmpty() ? Optional.empty() : Optional.of(named(name, alternatives));
    }

    /** Returns true if a script's assignment runs before the place that is being linked. */
    private boolean hasRun(int index, LinkScope scope) {
        Optional<Integer> reader = scope.expanding().stream()
                .filter(each -> file.assignments().get(each).kind() != AssignmentKind.FILE)
                .reduce((outer, inner) -> inner);
        if (reader.isPresent()) {
            return index < reader.get();
        }
        Assignment assignment = file.assignments().get(index);
        if (assignment.request() == scope.request()) {
            return assignment.kind() == AssignmentKind.GLOBAL_BEFORE_REQUEST;
        }
        return assignment.request() < scope.request();
    }

    /** Uses the last definition before the request, as IntelliJ does, or else a later one, as VS Code does. */
    private Optional<List<Term>> ofFile(String name, LinkScope scope) {
        List<Integer> all = latestFirst(name, scope, each -> each.kind() == AssignmentKind.FILE);
        return all.stream().filter(index -> file.assignments().get(index).request() <= scope.request()).findFirst()
                .or(() -> all.stream().findFirst()).map(index -> named(name, List.of(expand(index, scope))));
    }

    /** Returns the indexes of the assignments to a name. Leaves out those being linked, which would be circular. */
    private List<Integer> latestFirst(String name, LinkScope scope, Predicate<Assignment> condition) {
        return assignmentsByName.getOrDefault(name, List.of()).reversed().stream()
                .filter(index -> condition.test(file.assignments().get(index)) && !scope.expanding().contains(index))
                .toList();
    }

    private List<Term> expand(int index, LinkScope scope) {
        Assignment assignment = file.assignments().get(index);
        expansions++;
        if (expansions > MAX_EXPANSIONS || expandedCharacters > MAX_EXPANDED_CHARACTERS) {
            throw errorAt(scope, "the variables of the file expand to too much text");
        }
        // The key does not depend on other variables, so that adding one changes no value.
        long redefinitions = Collections.binarySearch(assignmentsByName.get(assignment.name()), index);
        long key = Mix64.mix(assignment.name().hashCode(), redefinitions);
        int request = assignment.kind() == AssignmentKind.FILE ? scope.request() : assignment.request();
        Lifetime lifetime = assignment.kind() == AssignmentKind.REQUEST ? scope.lifetime() : Lifetime.CLIENT;
        List<Integer> expanding = Stream.concat(scope.expanding().stream(), Stream.of(index)).toList();
        return link(assignment.value(), new LinkScope(request, lifetime, key, expanding));
    }

    private Optional<List<Term>> ofEnvironment(Reference reference, EnvironmentValue value, LinkScope scope) {
        String name = reference.name();
        if (expandingOutside.contains(name)) {
            return Optional.empty();
        }
        expandingOutside.add(name);
        List<Term> linked = link(TermLists.parse(reference.line().withText(value.text())),
                new LinkScope(scope.request(), Lifetime.CLIENT, name.hashCode(), scope.expanding()));
        expandingOutside.remove(name);
        if (value.isPrivate() && TermLists.isConstant(linked)) {
            return Optional.of(privateValue(name, TermLists.show(linked)));
        }
        return Optional.of(named(name, List.of(linked)));
    }

    private List<Term> builtIn(Reference reference, LinkScope scope) {
        Matcher outside = OUTSIDE_VARIABLE.matcher(reference.name());
        if (!outside.matches()) {
            DynamicValue value = DynamicValues.parse(reference);
            return List.of(new Dynamic(DynamicValues.nameOf(reference), value, scope.lifetime(), scope.key()));
        }
        FileLine line = reference.line();
        String written = outside.group("name");
        String name = outside.group("indirect").isEmpty()
                ? written
                : environment.variable(written, line).map(EnvironmentValue::text).orElse(written);
        return switch (outside.group("source")) {
            case "shared" -> environment.shared(name).flatMap(value -> ofEnvironment(reference, value, scope))
                    .orElseThrow(() -> line.error("undefined shared variable '" + name + "'", "add it to $shared"));
            case "dotenv" -> privateValue(name, environment.dotenv(name).orElseThrow(
                    () -> line.error("no .env file defines '" + name + "'",
                            "add a line '" + name + "=value' to .env")));
            default -> privateValue(name, Optional.ofNullable(System.getenv(name)).orElseThrow(
                    () -> line.error("the environment variable " + name + " is not set", "export it before the run")));
        };
    }

    private List<Term> privateValue(String name, String text) {
        secrets.addPrivate(name, text);
        return List.of(new ConstantValue(name, text));
    }

    /** Returns the terms that stand for a variable, so that a label can show its name or its value. */
    private List<Term> named(String name, List<List<Term>> alternatives) {
        List<Term> value = alternatives.get(0);
        if (TermLists.isConstant(value)) {
            String text = TermLists.show(value);
            expandedCharacters += text.length();
            secrets.addVariable(name, text);
            // Secret parts stay separate, so that a label can hide them.
            boolean hasSecretPart = secrets.occurIn(value) && !secrets.contains(text);
            return hasSecretPart ? value : List.of(new ConstantValue(name, text));
        }
        if (alternatives.size() > 1 || !hasUrlStructure(value)) {
            return List.of(new Varying(name, alternatives));
        }
        // The host and the kind of a request depend on the constant parts. A script's captures have no name yet.
        return value.stream().map(term -> isNameless(term) ? new Varying(name, List.of(List.of(term))) : term).toList();
    }

    private static boolean isNameless(Term term) {
        if (term instanceof Varying varying) {
            return varying.name().isEmpty();
        }
        return term instanceof CapturedValue;
    }

    private static boolean hasUrlStructure(List<Term> value) {
        List<Term> constants = value.stream().filter(term -> TermLists.isConstant(List.of(term))).toList();
        return URL_STRUCTURE.matcher(TermLists.show(constants)).find();
    }

    private IllegalArgumentException undefined(Reference reference, LinkScope scope) {
        String name = reference.name().replaceFirst("^%", "");
        boolean isCircular = expandingOutside.contains(name)
                || scope.expanding().stream().anyMatch(index -> file.assignments().get(index).name().equals(name));
        if (isCircular) {
            return reference.line().error("the variable '" + name + "' refers to itself", "give it a value");
        }
        Optional<Assignment> later = file.assignments().stream()
                .filter(each -> each.isGlobal() && each.name().equals(name) && each.request() < file.requests().size())
                .findFirst();
        if (later.isPresent()) {
            int line = file.requests().get(later.get().request()).line().number();
            return reference.line().error("the variable '" + name + "' is used before the request in line " + line
                    + " sets it", "put the requests in the order in which they run");
        }
        return reference.line().error("undefined variable '" + name + "'",
                "add a line '@" + name
                        + " = value', define it in http-client.env.json, or add the request that sets it");
    }
}
