package dev.heddle.system.codec;

import dev.heddle.harness.support.text.Escapes;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The text of commands in schedules. Commands are application objects: records, case classes, enums, strings,
 * numbers, or plain classes with fields. Each is written as one line of text, which is the same in every JVM.
 *
 * <p>A string is written verbatim, as in {@code buy}, unless it would be read as something else. Other objects look
 * like messages in schedules, with their strings in quotes: {@code Place[item=2, note="x"]}, {@code Place(2,"x")},
 * {@code Place{item=2}}. All three forms are accepted for any class, with or without field names. Actor references are
 * written as {@code client}.
 *
 * <p>Unordered sets and maps are written in sorted order. Always send the result of {@link #read}, not the original
 * object, so that a replay sends an identical command.
 */
public final class CommandText {
    private final ClassNames names;
    private final Addresses addresses;
    private final Consumer<Class<?>> check;

    /**
     * @param known classes that can be written by their simple names, such as those of the scenario's commands. This
     *     extends to their packages, nested classes and permitted subclasses.
     */
    public CommandText(List<Class<?>> known, ClassLoader loader, Addresses addresses) {
        this(new ClassNames(known, Values.classes(loader), loader), addresses, type -> {});
    }

    private CommandText(ClassNames names, Addresses addresses, Consumer<Class<?>> check) {
        this.names = names;
        this.addresses = addresses;
        this.check = check;
    }

    /**
     * Returns a copy that checks the classes of the commands that it reads and writes. Without a check, a string can
     * create an object of any class, so strings from schedules must always be checked.
     *
     * @param classCheck receives each class that is neither a plain value nor fixed by a field declaration, and may
     *     reject it with an {@link IllegalArgumentException}
     */
    public CommandText checking(Consumer<Class<?>> classCheck) {
        return new CommandText(names, addresses, classCheck);
    }

    /**
     * Returns the text of a command.
     *
     * @throws IllegalArgumentException if the text could not be read back; the message names the offending part and the
     *     reason
     */
    public String write(Object command) {
        if (command instanceof String text) {
            return isPlain(text) && Escapes.escape(text).equals(text) ? text : Expression.quote(text);
        }
        try {
            CommandWriter writer = new CommandWriter(names, addresses);
            String text = writer.write(command, Object.class);
            String again = new CommandWriter(names, addresses).write(readBack(text, writer::address), Object.class);
            if (again.equals(text)) {
                return text;
            }
            throw new IllegalArgumentException(
                    text + " would be read as " + again
                            + "; its class must store its constructor arguments unchanged");
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException(
                    command.getClass().getSimpleName() + " contains itself; use a command without cycles", e);
        }
    }

    /** Returns the quoted form of a string, which {@link #read} always accepts. */
    public static String quote(String command) {
        return Expression.quote(command);
    }

    private Object readBack(String text, Function<Class<?>, Object> client) {
        try {
            return read(text, client);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(text + " could not be read back: " + e.getMessage(), e);
        }
    }

    /**
     * Parses a command.
     *
     * @param client returns the client's address as one of the {@link Addresses#types}
     * @throws IllegalArgumentException if there is no such command; the message names the position and the reason
     */
    public Object read(String text, Function<Class<?>, Object> client) {
        return isPlain(text) ? text : readObject(text, client);
    }

    /** Parses text that is known not to be an unquoted string. */
    Object readObject(String text, Function<Class<?>, Object> client) {
        return new CommandReader(names, addresses, client, check).read(Expression.parse(text), Object.class);
    }

    /** Returns true if the text is an unquoted string, that is, cannot be mistaken for another command. */
    private boolean isPlain(String text) {
        int end = Expression.wordEnd(text, 0);
        String word = text.substring(0, end);
        if (end == text.length()) {
            return !word.isEmpty() && !isValueOnItsOwn(word);
        }
        char next = text.charAt(end);
        if (word.isEmpty()) {
            return next != '"' && next != ' ';
        }
        if (!Expression.isBracket(next)) {
            return true;
        }
        return !ClassNames.isClassName(word) && names.find(word) == null;
    }

    /** Returns true for a keyword, a literal, a class, or a constant such as {@code Size.LARGE}. */
    private boolean isValueOnItsOwn(String word) {
        if (word.equals("null") || word.equals("client") || Values.parseLiteral(word) != null) {
            return true;
        }
        String owner = word.substring(0, Math.max(0, word.lastIndexOf('.')));
        return names.find(word) != null || names.find(owner) != null;
    }
}
