package dev.heddle.edits;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** A visitor that collects replacements in the text of a source file. This class itself changes nothing. */
class SourceEditor extends TreePathScanner<Void, Void> {
    /** The methods of Heddle's API that take the code which starts a node. */
    private static final Set<String> NODE_STARTS = Set.of("node", "process", "processes", "cluster");

    private record Splice(int start, int end, String text) {}

    final ParsedSources sources;
    private final List<Splice> splices = new ArrayList<>();
    private CompilationUnitTree unit;
    private String original;

    SourceEditor(ParsedSources sources) {
        this.sources = sources;
    }

    /** Returns the edited text of a file. */
    final String edit(CompilationUnitTree file) throws IOException {
        unit = file;
        original = file.getSourceFile().getCharContent(false).toString();
        scan(file, null);
        return take(0, original.length());
    }

    final int start(Tree tree) {
        return (int) sources.trees().getSourcePositions().getStartPosition(unit, tree);
    }

    final int end(Tree tree) {
        return (int) sources.trees().getSourcePositions().getEndPosition(unit, tree);
    }

    /** Returns false for a tree that the compiler has added, such as a default constructor. */
    final boolean isWritten(Tree tree) {
        return end(tree) > 0;
    }

    final String original() {
        return original;
    }

    final String textOf(Tree tree) {
        return original.substring(start(tree), end(tree));
    }

    final Element element() {
        return sources.trees().getElement(getCurrentPath());
    }

    final Element elementOf(Tree child) {
        return sources.trees().getElement(new TreePath(getCurrentPath(), child));
    }

    final void replace(int start, int end, String text) {
        splices.add(new Splice(start, end, text));
    }

    final void insert(int position, String text) {
        replace(position, position, text);
    }

    /** Returns a range of the text with its replacements, and forgets them. */
    final String take(int start, int end) {
        List<Splice> inside = splices.stream().filter(splice -> start <= splice.start() && splice.end() <= end)
                .distinct().sorted(Comparator.comparingInt(Splice::start).thenComparingInt(Splice::end)).toList();
        splices.removeAll(inside);
        StringBuilder text = new StringBuilder();
        int copied = start;
        for (Splice splice : inside) {
            text.append(original, copied, splice.start()).append(splice.text());
            copied = splice.end();
        }
        return text.append(original, copied, end).toString();
    }

    /** Adds a first statement to the lambda that is being visited. Its body must have been visited already. */
    final void prepend(LambdaExpressionTree lambda, String statement) {
        Tree body = lambda.getBody();
        if (body instanceof BlockTree) {
            insert(start(body) + 1, "\n" + statement);
            return;
        }
        TypeElement function = (TypeElement) sources.types().asElement(sources.trees().getTypeMirror(getCurrentPath()));
        boolean isVoid = ElementFilter.methodsIn(sources.elements().getAllMembers(function)).stream()
                .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .anyMatch(method -> method.getReturnType().getKind() == TypeKind.VOID);
        String expression = take(start(body), end(body));
        replace(start(body), end(body), "{\n" + statement + (isVoid ? "\n" : "\nreturn ") + expression + ";\n}");
    }

    /** Returns the class and name of the method to which the current tree is an argument, or an empty string. */
    final String callee() {
        TreePath parent = getCurrentPath().getParentPath();
        if (!(parent.getLeaf() instanceof MethodInvocationTree)) {
            return "";
        }
        Element method = sources.trees().getElement(parent);
        return method.getEnclosingElement() + "." + method.getSimpleName();
    }

    /** Returns true if the lambda that is being visited starts a node of the scenario. */
    final boolean startsNode() {
        String callee = callee();
        return callee.startsWith("dev.heddle.api.")
                && NODE_STARTS.contains(callee.substring(callee.lastIndexOf('.') + 1));
    }
}
