package dev.heddle.edits;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;

/** An editor that renames declarations and their uses. A new name has nothing in common with the old one. */
abstract class Renamer extends SourceEditor {
    Renamer(ParsedSources sources) {
        super(sources);
    }

    abstract boolean renames(Element element);

    static String newName(CharSequence name) {
        return "x" + Integer.toUnsignedString(name.toString().hashCode(), Character.MAX_RADIX);
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void unused) {
        renameAtEnd(tree);
        return null;
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
        renameAtEnd(tree);
        return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
        renameAtEnd(tree);
        return super.visitMemberReference(tree, null);
    }

    @Override
    public Void visitVariable(VariableTree tree, Void unused) {
        renameAfter(tree.getType());
        return super.visitVariable(tree, null);
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
        renameAfter(tree.getReturnType());
        return super.visitMethod(tree, null);
    }

    private void renameAtEnd(Tree use) {
        Element element = element();
        if (element != null && isWritten(use) && renames(element)) {
            replace(end(use) - element.getSimpleName().length(), end(use), newName(element.getSimpleName()));
        }
    }

    private void renameAfter(Tree type) {
        Element element = element();
        if (type != null && isWritten(type) && renames(element)) {
            Matcher name = Pattern.compile("\\b" + element.getSimpleName() + "\\b").matcher(original());
            if (name.find(end(type))) {
                replace(name.start(), name.end(), newName(name.group()));
            }
        }
    }
}
