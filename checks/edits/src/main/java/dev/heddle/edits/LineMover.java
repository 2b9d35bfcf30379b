package dev.heddle.edits;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.util.List;

/** An editor that reverses the order of each class's methods, and puts a comment before each statement. */
final class LineMover extends SourceEditor {
    LineMover(ParsedSources sources) {
        super(sources);
    }

    @Override
    public Void visitBlock(BlockTree tree, Void unused) {
        tree.getStatements().stream().filter(this::isWritten)
                .forEach(statement -> insert(start(statement), "\n// The next step.\n"));
        return super.visitBlock(tree, null);
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
        super.visitClass(tree, null);
        List<? extends Tree> methods = tree.getMembers().stream()
                .filter(member -> member instanceof MethodTree && isWritten(member)).toList();
        List<String> texts = methods.stream().map(method -> take(start(method), end(method))).toList().reversed();
        for (int i = 0; i < methods.size(); i++) {
            replace(start(methods.get(i)), end(methods.get(i)), texts.get(i));
        }
        return null;
    }
}
