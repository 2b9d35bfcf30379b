package dev.heddle.edits;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * An editor that renames all components of all records. If a record has its own {@code toString}, labels such as
 * {@code term=} change too. They change in every string, because the program may parse that text.
 */
final class FieldRenamer extends Renamer {
    private static final Pattern LABEL = Pattern.compile("\\b\\w+(?==)");

    private final Set<String> labels;

    FieldRenamer(ParsedSources sources) {
        super(sources);
        labels = sources.recordsWithToString().stream().flatMap(type -> type.getRecordComponents().stream())
                .map(component -> component.getSimpleName().toString()).collect(Collectors.toSet());
    }

    @Override
    boolean renames(Element element) {
        Element owner = element.getEnclosingElement();
        return switch (element.getKind()) {
            // The compiler also treats "this" as a field.
            case FIELD, RECORD_COMPONENT -> sources.isOwnRecord(owner) && ((TypeElement) owner).getRecordComponents()
                    .stream().anyMatch(component -> component.getSimpleName().equals(element.getSimpleName()));
            case PARAMETER -> sources.isCanonical(owner);
            case METHOD -> sources.isOwnRecord(owner)
                    && sources.elements().recordComponentFor((ExecutableElement) element) != null
                    && !isInherited((ExecutableElement) element);
            default -> false;
        };
    }

    /** Returns true if an interface declares this accessor, which must then keep its name. */
    private boolean isInherited(ExecutableElement accessor) {
        return ((TypeElement) accessor.getEnclosingElement()).getInterfaces().stream()
                .map(type -> (TypeElement) sources.types().asElement(type))
                .flatMap(type -> ElementFilter.methodsIn(sources.elements().getAllMembers(type)).stream())
                .anyMatch(method -> method.getSimpleName().equals(accessor.getSimpleName())
                        && method.getParameters().isEmpty());
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
        for (RecordComponentElement component : ((TypeElement) element()).getRecordComponents()) {
            ExecutableElement accessor = component.getAccessor();
            if (isInherited(accessor) && sources.trees().getTree(accessor) == null) {
                insert(end(tree) - 1, "\n@Override public %s %s() { return %s; }\n"
                        .formatted(component.asType(), component.getSimpleName(), newName(component.getSimpleName())));
            }
        }
        return super.visitClass(tree, null);
    }

    @Override
    public Void visitLiteral(LiteralTree tree, Void unused) {
        if (tree.getValue() instanceof String && isWritten(tree)) {
            replace(start(tree), end(tree), LABEL.matcher(textOf(tree))
                    .replaceAll(label -> labels.contains(label.group()) ? newName(label.group()) : label.group()));
        }
        return null;
    }
}
