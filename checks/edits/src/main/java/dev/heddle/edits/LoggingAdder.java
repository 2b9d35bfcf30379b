package dev.heddle.edits;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;

/**
 * An editor that logs a line at the start of each method that is private or void, and of each lambda with a block.
 * Other methods are often getters, in which nobody logs.
 */
final class LoggingAdder extends SourceEditor {
    LoggingAdder(ParsedSources sources) {
        super(sources);
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
        ExecutableElement method = (ExecutableElement) element();
        boolean logs =
                method.getModifiers().contains(Modifier.PRIVATE) || method.getReturnType().getKind() == TypeKind.VOID;
        if (logs && method.getKind() == ElementKind.METHOD && tree.getBody() != null) {
            log(tree.getBody(), "entering " + tree.getName());
        }
        return super.visitMethod(tree, null);
    }

    @Override
    public Void visitLambdaExpression(LambdaExpressionTree tree, Void unused) {
        if (tree.getBody() instanceof BlockTree body) {
            log(body, "entering a callback");
        }
        return super.visitLambdaExpression(tree, null);
    }

    private void log(BlockTree body, String message) {
        insert(start(body) + 1, "\njava.util.logging.Logger.getLogger(\"app\").info(\"" + message + "\");");
    }
}
