package dev.heddle.architecture;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no code searches a string for English words, so that rewording a message cannot change behavior. Pass a
 * record, an enum or a {@code Clause} instead.
 *
 * <p>The check sees literals, constants and their concatenations. It cannot see a pattern that comes from a local
 * variable or a method, and it takes a single word for an identifier.
 */
class TextIsOutputTest {
    /** The classes that may match on words, each with the text that it reads. */
    private static final Map<String, String> READERS = Map.ofEntries(
            entry("ApplicationLog", "the application's output"),
            entry("Aspects", "the weaver's XML"),
            entry("CallRecord", "SQL"),
            entry("FailureReports", "the exceptions of Akka"),
            entry("GitChanges", "the user's source code"),
            entry("HttpFileParser", "request files"),
            entry("Retries", "the application's replies"),
            entry("HttpNotes", "HTTP"),
            entry("IdsAndTimes", "the application's values"),
            entry("LibraryLog", "the log lines of Akka and Kafka"),
            entry("ListedFile", "request files"),
            entry("LoggedExceptions", "the stack traces that the application logs"),
            entry("MainClass", "the user's source code"),
            entry("PlatformEngine", "the errors of the JDK's service loader"),
            entry("ProcessHealth", "the stack traces that the application logs"),
            entry("SecretScanner", "the application's values"),
            entry("Segment", "HTTP"),
            entry("SqlStatement", "SQL"),
            entry("ShortForms", "HTTP, and the application's messages"),
            entry("SpringFailureReport", "the failure report of Spring Boot"),
            entry("SqlNotes", "the command tags of PostgreSQL"),
            entry("SqlText", "SQL"),
            entry("StableText", "the exceptions of the JVM"),
            entry("StaleReads", "SQL"),
            entry("StartupHints", "the errors of Spring"),
            entry("TestFailure", "the messages of assertion libraries"),
            entry("TestRunner", "the stack traces of other Maven plugins"),
            entry("TimeValues", "request files"),
            entry("VariableGuesses", "the user's deployment files"),
            // The other classes parse the keywords of Heddle's formats, which are not messages.
            entry("CallId", "schedule files"),
            entry("CallPoint", "schedule files"),
            entry("Corrupt", "schedule files"),
            entry("Crash", "schedule files"),
            entry("CrashPoint", "schedule files"),
            entry("ExistingTestsMojo", "schedule files"),
            entry("HoldPoint", "schedule files"),
            entry("HttpCommand", "schedule files"),
            entry("Postpone", "schedule files"),
            entry("RequestList", "schedule files"),
            entry("Load", "schedule files"),
            entry("ScheduleFormat", "schedule files"),
            entry("ScheduleOrigin", "schedule files"),
            entry("SessionPlan", "schedule files"),
            entry("SlowPeer", "schedule files"),
            entry("ThrowFault", "schedule files"),
            entry("EventParser", "events that the user types in the debugger"),
            entry("AcceptedFailures", "the list of accepted failures"),
            entry("TraceComparison", "the hash files of an audit"),
            entry("FreshJvm", "the line prefixes of a child JVM"));

    private static final Set<String> MATCHING_METHODS = Set.of("startsWith", "endsWith", "contains", "matches",
            "replace", "replaceAll", "replaceFirst", "split", "equals", "equalsIgnoreCase", "indexOf", "lastIndexOf",
            "compile");
    private static final Pattern REGEX_SYNTAX = Pattern.compile("\\\\\\w|\\[[^]]*]");
    /** Matches a word next to a space, even if brackets or punctuation lie between them. */
    private static final Pattern ENGLISH = Pattern.compile("([a-zA-Z]{2}|\\ba)[:,)]* | \\(*[a-zA-Z]{2}");

    @Test
    void onlyReadersOfForeignTextMatchOnWords() throws IOException {
        List<Path> sources = SourceTree.files(List.of(".java")).stream().filter(TextIsOutputTest::isProduct).toList();
        SortedMap<String, List<String>> found = matchedWords(sources);

        assertEquals(List.of(), READERS.keySet().stream().filter(name -> found.remove(name) == null).sorted().toList(),
                "these classes no longer match on words; remove them from READERS");
        assertEquals(Map.of(), found, "decide by a typed value, and render the words only for output");
    }

    @Test
    void findsLiteralsConstantsConcatenationsAndCases(@TempDir Path directory) throws IOException {
        Path words = Files.writeString(directory.resolve("Words.java"), """
                class Words {
                    static final String LATE = "too " + "late";
                }""");
        Path reader = Files.writeString(directory.resolve("Reader.java"), """
                class Reader {
                    static final Pattern VERB = Pattern.compile("(sends|logs) .*");
                    boolean reads(String text) {
                        return text.startsWith(text + " sent ") || Words.LATE.equals(text) || text.endsWith(".jar")
                                || text.replace("%", " per cent").matches("\\\\w+ \\\\d") || switch (text) {
                                    case "gives up" -> true;
                                    default -> false;
                                };
                    }
                }""");

        assertEquals(Map.of("Reader", List.of("(sends|logs) .*", " sent ", "too late", "gives up")),
                matchedWords(List.of(words, reader)));
    }

    private static boolean isProduct(Path file) {
        String path = SourceTree.root().relativize(file).toString().replace('\\', '/');
        return path.contains("/src/main/") && !path.contains("/src/it/")
                && Stream.of("checks/", "examples/", "raft-target/").noneMatch(path::startsWith);
    }

    /** Returns the English strings that the code of each file matches on, by the name of the file's class. */
    private static SortedMap<String, List<String>> matchedWords(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(files));
            Map<String, ExpressionTree> constants = new HashMap<>();
            List<Uses> uses = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                String name = Path.of(unit.getSourceFile().toUri()).getFileName().toString().replace(".java", "");
                uses.add(new Uses(name, constants));
                unit.accept(uses.get(uses.size() - 1), null);
            }
            SortedMap<String, List<String>> found = new TreeMap<>();
            uses.forEach(use -> found.put(use.type, use.patterns.stream().map(tree -> text(tree, use.type, constants))
                    .filter(text -> ENGLISH.matcher(REGEX_SYNTAX.matcher(text).replaceAll("#")).find()).toList()));
            found.values().removeIf(List::isEmpty);
            return found;
        }
    }

    /** Returns the constant parts of an expression in a class. */
    private static String text(ExpressionTree tree, String type, Map<String, ExpressionTree> constants) {
        if (tree instanceof LiteralTree literal) {
            return String.valueOf(literal.getValue());
        } else if (tree instanceof BinaryTree sum) {
            return text(sum.getLeftOperand(), type, constants) + text(sum.getRightOperand(), type, constants);
        } else if (tree instanceof IdentifierTree name) {
            return text(constants.get(type + "." + name), type, constants);
        }
        return tree instanceof MemberSelectTree member && member.getExpression() instanceof IdentifierTree owner
                ? text(constants.get(member.toString()), owner.toString(), constants)
                : "";
    }

    /** The expressions that one file matches on. Also collects the file's constants. */
    private static final class Uses extends TreeScanner<Void, Void> {
        private final String type;
        private final Map<String, ExpressionTree> constants;
        private final List<ExpressionTree> patterns = new ArrayList<>();

        Uses(String type, Map<String, ExpressionTree> constants) {
            this.type = type;
            this.constants = constants;
        }

        @Override
        public Void visitVariable(VariableTree variable, Void unused) {
            if (variable.getModifiers().getFlags().contains(Modifier.STATIC)) {
                constants.put(type + "." + variable.getName(), variable.getInitializer());
            }
            return super.visitVariable(variable, unused);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            if (call.getMethodSelect() instanceof MemberSelectTree method && !call.getArguments().isEmpty()
                    && MATCHING_METHODS.contains(method.getIdentifier().toString())) {
                patterns.add(call.getArguments().get(0));
                if (method.getIdentifier().contentEquals("equals")) {
                    patterns.add(method.getExpression());
                }
            }
            return super.visitMethodInvocation(call, unused);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree reference, Void unused) {
            if (reference.getName().contentEquals("equals")) {
                patterns.add(reference.getQualifierExpression());
            }
            return super.visitMemberReference(reference, unused);
        }

        @Override
        public Void visitCase(CaseTree branch, Void unused) {
            patterns.addAll(branch.getExpressions());
            return super.visitCase(branch, unused);
        }
    }
}
