package dev.heddle.edits;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * An editor that adds the component {@code traceId} in the middle of every record. If a record's own {@code toString}
 * begins like {@code Vote{term=…}}, it gains the component too, as does every other string with that beginning.
 */
final class FieldAdder extends SourceEditor {
    private static final String DECLARATION = "String traceId";
    private static final String VALUE = "\"none\"";

    private final List<TypeElement> printed;

    FieldAdder(ParsedSources sources) {
        super(sources);
        printed = sources.recordsWithToString();
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
        if (sources.isOwnRecord(element())) {
            TypeElement type = (TypeElement) element();
            // The compiler turns the components into the record's first members.
            List<? extends Tree> components = tree.getMembers().stream()
                    .filter(VariableTree.class::isInstance)
                    .limit(type.getRecordComponents().size()).toList();
            addToList(components, type, original().indexOf(')', start(tree)), DECLARATION);
        }
        return super.visitClass(tree, null);
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
        ExecutableElement method = (ExecutableElement) element();
        if (sources.isCanonical(method) && isWritten(tree) && !sources.elements().isCompactConstructor(method)) {
            addToList(tree.getParameters(), recordOf(method), original().indexOf(')', start(tree)), DECLARATION);
            insert(end(tree) - 1, "this.traceId = traceId;\n");
        }
        return super.visitMethod(tree, null);
    }

    @Override
    public Void visitNewClass(NewClassTree tree, Void unused) {
        addArgument(tree, tree.getArguments());
        return super.visitNewClass(tree, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
        addArgument(tree, tree.getArguments());
        return super.visitMethodInvocation(tree, null);
    }

    @Override
    public Void visitDeconstructionPattern(DeconstructionPatternTree tree, Void unused) {
        Element type = elementOf(tree.getDeconstructor());
        if (sources.isOwnRecord(type)) {
            addToList(tree.getNestedPatterns(), (TypeElement) type, end(tree) - 1, "_");
        }
        return super.visitDeconstructionPattern(tree, null);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
        if (!sources.isCanonical(element())) {
            return super.visitMemberReference(tree, null);
        }
        TypeElement type = recordOf(element());
        List<String> parameters = IntStream.range(0, type.getRecordComponents().size()).mapToObj(i -> "p" + i).toList();
        List<String> arguments = new ArrayList<>(parameters);
        arguments.add(position(type), VALUE);
        replace(start(tree), end(tree), "(%s) -> new %s%s(%s)".formatted(String.join(", ", parameters), type,
                type.getTypeParameters().isEmpty() ? "" : "<>", String.join(", ", arguments)));
        return null;
    }

    @Override
    public Void visitLiteral(LiteralTree tree, Void unused) {
        if (tree.getValue() instanceof String && isWritten(tree)) {
            String text = textOf(tree);
            for (TypeElement type : printed) {
                // In a regular expression, the bracket is escaped.
                text = text.replaceAll("\\b" + type.getSimpleName() + "\\\\*[{\\[(](?=\\w+=)", "$0traceId=none ");
            }
            replace(start(tree), end(tree), text);
        }
        return null;
    }

    private void addArgument(Tree call, List<? extends Tree> arguments) {
        if (isWritten(call) && sources.isCanonical(element())) {
            addToList(arguments, recordOf(element()), end(call) - 1, VALUE);
        }
    }

    /** @param closing the position of the list's closing parenthesis, which is used only if the list is too short */
    private void addToList(List<? extends Tree> list, TypeElement type, int closing, String text) {
        if (position(type) < list.size()) {
            insert(start(list.get(position(type))), text + ", ");
        } else {
            insert(closing, list.isEmpty() ? text : ", " + text);
        }
    }

    private static int position(TypeElement type) {
        return type.getRecordComponents().size() / 2;
    }

    private static TypeElement recordOf(Element constructor) {
        return (TypeElement) constructor.getEnclosingElement();
    }
}
