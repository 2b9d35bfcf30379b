package dev.heddle.edits;

import com.sun.source.tree.LambdaExpressionTree;

/** An editor that makes each node sleep for two seconds before it starts. */
final class StartDelayer extends SourceEditor {
    private static final String SLEEP = """
            try {
                Thread.sleep(2_000);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }""";

    StartDelayer(ParsedSources sources) {
        super(sources);
    }

    @Override
    public Void visitLambdaExpression(LambdaExpressionTree tree, Void unused) {
        super.visitLambdaExpression(tree, null);
        if (startsNode()) {
            prepend(tree, SLEEP);
        }
        return null;
    }
}
