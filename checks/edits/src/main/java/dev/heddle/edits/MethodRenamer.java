package dev.heddle.edits;

import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;

/** An editor that renames all private methods. */
final class MethodRenamer extends Renamer {
    /** The methods that Java's serialization finds by name. */
    private static final Set<String> RESERVED = Set.of("readObject", "writeObject", "readResolve", "writeReplace");

    MethodRenamer(ParsedSources sources) {
        super(sources);
    }

    @Override
    boolean renames(Element element) {
        return element.getKind() == ElementKind.METHOD && element.getModifiers().contains(Modifier.PRIVATE)
                && !RESERVED.contains(element.getSimpleName().toString());
    }
}
