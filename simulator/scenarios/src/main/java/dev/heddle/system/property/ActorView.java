package dev.heddle.system.property;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Scope;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.reflection.Scala;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The default view of a node, used if the scenario defines no {@link NodeView}.
 *
 * @param actor the node's actor
 * @param state the state that the scenario reads from it; by default the actor itself
 * @param starts the number of times the node has started
 * @param isSelected true if the scenario has named the state, even if that is the actor itself
 */
public record ActorView(Object actor, Object state, int starts, boolean isSelected) implements NodeView {
    /** Creates the view of a state that the scenario has not selected. */
    public ActorView(Object actor, Object state, int starts) {
        this(actor, state, starts, false);
    }

    /** Wraps a state in a view, unless the state is already a view. */
    public static NodeView of(Object actor, Object state, int starts, boolean isSelected) {
        return state instanceof NodeView own ? own : new ActorView(actor, state, starts, isSelected);
    }

    /** Returns the value of a field of the actor. */
    Object field(String name) {
        Map<String, Object> fields = new LinkedHashMap<>();
        ObjectText.fields(actor, false, fields::put);
        if (!fields.containsKey(name)) {
            throw HookError.wrong(actor.getClass().getSimpleName(),
                    "has no field '" + name + "' (fields: " + String.join(", ", fields.keySet()) + ")");
        }
        return fields.get(name);
    }

    private boolean hasFields() {
        if (isValue()) {
            return true;
        }
        return state == actor && !isIn("java.") && !isIn("scala.");
    }

    private boolean isValue() {
        return state instanceof Record || isCaseClass();
    }

    private boolean isCaseClass() {
        return state != null && Scala.isA(state.getClass(), "scala.Product") && !isIn("scala.");
    }

    private boolean isIn(String packagePrefix) {
        return state.getClass().getName().startsWith(packagePrefix);
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        if (hasFields()) {
            ObjectText.fields(state, state == actor && !isValue(), (name, value) -> {
                // Each actor stores its own address in this field.
                boolean self = state == actor && name.equals("self") && value != null
                        && value.getClass().getName().endsWith("Ref");
                if (!self && !isLibraryResource(value)) {
                    field.accept(name, value);
                }
            });
        } else {
            field.accept("state", state);
        }
    }

    /** Returns true for a library's client, pool or connection, whose fields mean nothing to the reader. */
    private static boolean isLibraryResource(Object value) {
        return value instanceof AutoCloseable && Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull,
                Class::getSuperclass).anyMatch(
                        type -> type.getClassLoader() instanceof RewriterOwner loader
                                && Unsimulated.call(() -> loader.scope(type.getName())) == Scope.LIBRARY);
    }

    /** Returns a node's state as the end of a sentence about the node. */
    static Clause describe(NodeView view, Function<Object, String> text) {
        if (view instanceof ActorView actor && !actor.hasFields()) {
            return Clause.of("is %s", text.apply(actor.state));
        }
        StringJoiner fields = new StringJoiner(", ");
        view.fields((name, value) -> fields.add(name + "=" + Excerpt.ofValue(Secrets.mask(name, text.apply(value)))));
        return fields.length() == 0 ? Clause.of("is running") : Clause.of("has %s", fields);
    }
}
