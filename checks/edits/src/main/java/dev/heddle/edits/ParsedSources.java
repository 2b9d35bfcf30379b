package dev.heddle.edits;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** The syntax trees of a program, with their names and types resolved. */
record ParsedSources(List<CompilationUnitTree> units, Trees trees, Elements elements, Types types) {
    static ParsedSources of(JavacTask task) throws IOException {
        List<CompilationUnitTree> units = new ArrayList<>();
        task.parse().forEach(units::add);
        task.analyze();
        return new ParsedSources(units, Trees.instance(task), task.getElements(), task.getTypes());
    }

    /** Returns true for a record of the program, as opposed to one of a library. */
    boolean isOwnRecord(Element element) {
        return element != null && element.getKind() == ElementKind.RECORD && trees.getPath(element) != null;
    }

    /** Returns true for the canonical constructor of one of the program's records. */
    boolean isCanonical(Element element) {
        // Without the check of the kind, javac also accepts a record's generated methods.
        return element != null && element.getKind() == ElementKind.CONSTRUCTOR
                && isOwnRecord(element.getEnclosingElement())
                && elements.isCanonicalConstructor((ExecutableElement) element);
    }

    /** Returns the program's member records and top-level records that declare their own {@code toString}. */
    List<TypeElement> recordsWithToString() {
        List<TypeElement> records = new ArrayList<>();
        for (CompilationUnitTree unit : units) {
            unit.getTypeDecls().forEach(type -> collect(trees.getElement(trees.getPath(unit, type)), records));
        }
        return records;
    }

    private void collect(Element element, List<TypeElement> records) {
        if (!(element instanceof TypeElement type)) {
            return;
        }
        boolean hasToString = type.getEnclosedElements().stream()
                .anyMatch(member -> member.getSimpleName().contentEquals("toString") && trees.getTree(member) != null);
        if (isOwnRecord(type) && hasToString) {
            records.add(type);
        }
        type.getEnclosedElements().forEach(member -> collect(member, records));
    }
}
