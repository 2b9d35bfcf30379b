package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.Assignment.AssignmentKind;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Computed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A scanner that finds the variables which an IntelliJ script sets, without running the script. Conditions are assumed
 * to hold, because they usually test for success, and a failed request captures nothing anyway.
 */
final class ScriptReader {
    private static final List<String> GLOBAL_SETTERS =
            List.of("client . global . set (", "client . variables . global . set (");
    private static final List<String> REQUEST_SETTERS =
            List.of("request . variables . set (", "client . variables . request . set (");
    private static final Set<String> DECLARATIONS = Set.of("const", "let", "var");
    private static final Set<String> UPDATES = Set.of("=", "+=", "-=", "*=", "/=", "++", "--");
    private static final Set<String> STATEMENT_ENDS = Set.of(";", ",", "}", "");

    /** The certainty that some code runs once, in descending order. Nested code has the lowest around it. */
    private enum Certainty {
        ONCE, OTHERWISE, UNKNOWN
    }

    /**
     * An open bracket.
     *
     * @param owner the token before it, or {@code else} for the condition of an {@code else if}
     */
    private record Bracket(String owner, Certainty certainty) {}

    private final ScriptTokens tokens;
    private final int request;
    private final AssignmentKind globalKind;
    private final boolean isLenient;
    private final Map<String, List<Term>> locals = new TreeMap<>();
    private final Deque<Bracket> open = new ArrayDeque<>();
    private final List<Assignment> assignments = new ArrayList<>();
    private String ownerOfLastClosed = "";

    private ScriptReader(List<FileLine> lines, int request, AssignmentKind globalKind, boolean isLenient) {
        this.tokens = new ScriptTokens(lines);
        this.request = request;
        this.globalKind = globalKind;
        this.isLenient = isLenient;
    }

    /** Returns the assignments of a script in order. Those to global variables get the given kind. */
    static List<Assignment> read(List<FileLine> lines, int request, AssignmentKind globalKind) {
        return new ScriptReader(lines, request, globalKind, false).readAll();
    }

    /**
     * Returns the assignments of a script that follows a reply, for a draft that its first run checks. Each statement
     * is taken to run once, and an unsupported one is skipped.
     */
    static List<Assignment> readLeniently(String script) {
        return new ScriptReader(FileLine.split("", script), 0, AssignmentKind.GLOBAL_AFTER_REPLY, true).readAll();
    }

    private List<Assignment> readAll() {
        while (tokens.hasNext()) {
            int start = tokens.position();
            readStatement();
            tokens.moveTo(start);
            trackBrackets();
            tokens.skip(1);
        }
        return assignments;
    }

    /** Records the statement that starts at the next token, if it has an effect. */
    private void readStatement() {
        if (tokens.peek(-1).equals(".")) {
            return;
        }
        if (tokens.isAt("client . global . headers . set") && !isLenient) {
            throw tokens.line().error("global headers are unsupported", "add the header to each request");
        }
        if (GLOBAL_SETTERS.stream().anyMatch(tokens::isAt)) {
            readSet(globalKind);
        } else if (REQUEST_SETTERS.stream().anyMatch(tokens::isAt)) {
            readSet(AssignmentKind.REQUEST);
        } else if (ScriptTokens.isName(tokens.peek(0)) && UPDATES.contains(tokens.peek(1))) {
            readLocal();
        } else if (isLenient && tokens.isAt("{") && DECLARATIONS.contains(tokens.peek(-1))) {
            readMembers();
        }
    }

    private void readSet(AssignmentKind kind) {
        FileLine line = tokens.line();
        Certainty certainty = certainty();
        while (!tokens.peek(-1).equals("(") || !tokens.peek(-2).equals("set")) {
            tokens.skip(1);
        }
        if (!ScriptTokens.isFixedString(tokens.peek(0)) || !tokens.peek(1).equals(",")) {
            if (isLenient) {
                return;
            }
            throw line.error("the name of the variable is computed in " + line.quoted(),
                    "write it as a string, because scripts are not run");
        }
        String name = ScriptTokens.unquote(tokens.next());
        tokens.skip(1);
        ScriptValues values = values();
        List<Term> value = values.closedBy(")", values.expression());
        boolean readsReply = !TermLists.find(CapturedValue.class, value).isEmpty();
        if (certainty == Certainty.OTHERWISE && !readsReply) {
            // This resets the variable after a failure.
            return;
        }
        boolean hasNoReplyYet = readsReply && kind != AssignmentKind.GLOBAL_AFTER_REPLY;
        boolean isPlain =
                certainty != Certainty.UNKNOWN && !hasNoReplyYet && TermLists.find(Computed.class, value).isEmpty();
        assignments.add(new Assignment(name, isPlain ? value : List.of(new Computed(line)), kind, request));
    }

    private ScriptValues values() {
        return new ScriptValues(tokens, locals, request, isLenient);
    }

    private void readLocal() {
        FileLine line = tokens.line();
        boolean isDeclaration = DECLARATIONS.contains(tokens.peek(-1));
        boolean runsOnce = certainty() != Certainty.UNKNOWN;
        String name = tokens.next();
        boolean isFirstValue = tokens.isAt("=") && (isDeclaration || isLenient || !locals.containsKey(name));
        tokens.skip(1);
        List<Term> value = values().expression();
        boolean nextLineStartsStatement = ScriptTokens.isName(tokens.peek(0)) && tokens.line().number() > line.number();
        boolean isComplete = STATEMENT_ENDS.contains(tokens.peek(0)) || nextLineStartsStatement;
        locals.put(name, runsOnce && isFirstValue && isComplete ? value : List.of(new Computed(line)));
    }

    /** Reads a declaration such as <code>const {id, user: owner} = response.body</code>. */
    private void readMembers() {
        Map<String, String> members = new TreeMap<>();
        do {
            tokens.skip(1);
            if (ScriptTokens.isName(tokens.peek(0))) {
                members.put(tokens.peek(tokens.peek(1).equals(":") ? 2 : 0), tokens.peek(0));
            }
            tokens.skipToEndOfItem();
        } while (tokens.isAt(","));
        if (tokens.isAt("} =")) {
            tokens.skip(2);
            ScriptValues values = values();
            List<Term> object = values.expression();
            members.forEach((local, member) -> locals.put(local, values.memberOf(object, member)));
        }
    }

    private void trackBrackets() {
        String previous = tokens.peek(-1);
        switch (tokens.peek(0)) {
            case "(" -> {
                String owner = tokens.peek(-2).equals("else") ? "else" : previous;
                open.push(new Bracket(owner, previous.equals("test") ? certainty() : Certainty.UNKNOWN));
            }
            case "{" -> open.push(new Bracket(previous, certainty()));
            case ")", "}" -> ownerOfLastClosed = open.isEmpty() ? "" : open.pop().owner();
            default -> {}
        }
    }

    /** Returns the certainty of a statement or block that starts at the next token. */
    private Certainty certainty() {
        Certainty outer = open.isEmpty() ? Certainty.ONCE : open.peek().certainty();
        Certainty own = ownCertainty();
        Certainty lowest = own.compareTo(outer) > 0 ? own : outer;
        return isLenient && lowest == Certainty.UNKNOWN ? Certainty.ONCE : lowest;
    }

    private Certainty ownCertainty() {
        boolean isInTest = !open.isEmpty() && open.peek().owner().equals("test");
        if (isInTest) {
            return Certainty.ONCE;
        }
        return switch (tokens.peek(-1)) {
            case "else", "catch" -> Certainty.OTHERWISE;
            case "=>", "do", "?", ":" -> Certainty.UNKNOWN;
            case ")" -> certaintyAfterParentheses();
            default -> Certainty.ONCE;
        };
    }

    private Certainty certaintyAfterParentheses() {
        return switch (ownerOfLastClosed) {
            case "if" -> Certainty.ONCE;
            case "else", "catch" -> Certainty.OTHERWISE;
            case "for", "while" -> Certainty.UNKNOWN;
            // A brace starts the body of a function. Anything else follows a call that has no semicolon.
            default -> tokens.isAt("{") ? Certainty.UNKNOWN : Certainty.ONCE;
        };
    }
}
