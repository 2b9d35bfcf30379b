package dev.heddle.edits;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LambdaExpressionTree;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.TypeElement;

/**
 * An editor that gives each classic actor and each typed {@code setup} a first, anonymous child, and sends it one
 * message. Each process also gets a thread with a task that runs every second.
 */
final class ActorAdder extends SourceEditor {
    private static final Pattern CLASSIC_ACTOR =
            Pattern.compile("(akka|org\\.apache\\.pekko)\\..*Abstract\\w*Actor\\w*");
    private static final Pattern TYPED_SETUP = Pattern.compile("(.*\\.javadsl\\.Behaviors)\\.setup");

    private static final String CLASSIC_CHILD = """

            {
                getContext().actorOf(LIBRARY.actor.Props.create(Housekeeper.class, Housekeeper::new))
                        .tell("start", getSelf());
            }

            static final class Housekeeper extends LIBRARY.actor.AbstractActor {
                @Override
                public Receive createReceive() {
                    return receiveBuilder().matchAny(message -> {}).build();
                }
            }
            """;
    private static final String THREAD = """
            java.util.concurrent.Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
                    .scheduleAtFixedRate(() -> {}, 0, 1, java.util.concurrent.TimeUnit.SECONDS);""";

    ActorAdder(ParsedSources sources) {
        super(sources);
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
        Matcher actor = CLASSIC_ACTOR.matcher(((TypeElement) element()).getSuperclass().toString());
        if (actor.matches()) {
            insert(end(tree) - 1, CLASSIC_CHILD.replace("LIBRARY", actor.group(1)));
        }
        return super.visitClass(tree, null);
    }

    @Override
    public Void visitLambdaExpression(LambdaExpressionTree tree, Void unused) {
        super.visitLambdaExpression(tree, null);
        Matcher setup = TYPED_SETUP.matcher(callee());
        if (setup.matches()) {
            prepend(tree, "%s.spawnAnonymous(%s.<String>ignore()).tell(\"start\");"
                    .formatted(tree.getParameters().getFirst().getName(), setup.group(1)));
        } else if (startsNode() && !callee().endsWith(".node")) {
            prepend(tree, THREAD);
        }
        return null;
    }
}
