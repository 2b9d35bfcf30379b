package dev.heddle.jvm.lang;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.harness.world.log.LoggedCalls;
import dev.heddle.jvm.stack.ApplicationFrames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call to a logger of any library. Its first string is the template, which may have the placeholders of SLF4J, of
 * {@code MessageFormat} or of {@code printf}.
 */
record LogMessage(String method, List<Object> arguments) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d?)}|%[-+0,]*\\d*(?:\\.\\d+)?[sdfbxSX]");

    /** Returns the level for a library's level or method name, or empty if that is finer than DEBUG. */
    static Optional<String> levelOf(Object name) {
        String word = Carrier.withoutEffect(() -> String.valueOf(name).toUpperCase(Locale.ROOT));
        if (word.matches(".*(ERROR|SEVERE|FATAL).?")) {
            return Optional.of("ERROR");
        }
        if (word.contains("WARN")) {
            return Optional.of("WARN");
        }
        if (word.contains("INFO")) {
            return Optional.of("INFO");
        }
        return word.matches(".*DEBUG.?|FINE|CONFIG") ? Optional.of("DEBUG") : Optional.empty();
    }

    void addTo(LoggedCalls calls, String location) {
        String source = Objects.toString(SimulatedThread.currentOwner(), "system");
        Carrier.withoutEffect(() -> {
            int index = indexOfTemplate();
            levelOf(method.equals("log") ? arguments.get(0) : method).ifPresent(level -> {
                String template = textOf(arguments.get(index));
                calls.add(new LogLine(source, level, format(template, index)), location, template);
            });
            return null;
        });
    }

    private int indexOfTemplate() {
        return IntStream.range(0, arguments.size())
                .filter(i -> arguments.get(i) instanceof CharSequence || arguments.get(i) instanceof Supplier)
                .findFirst().orElse(method.equals("log") ? 1 : 0);
    }

    private String format(String template, int index) {
        List<Object> values = new ArrayList<>(arguments.subList(index + 1, arguments.size()));
        if (!values.isEmpty() && values.get(0) instanceof Object[] several) {
            values = new ArrayList<>(Arrays.asList(several));
        }
        StringBuilder text = new StringBuilder();
        Matcher placeholder = PLACEHOLDER.matcher(template);
        int used = 0;
        // A message without arguments is complete, whatever it contains.
        boolean hasValues = values.stream().anyMatch(Objects::nonNull);
        while (hasValues && used < values.size() && placeholder.find()) {
            boolean isNumbered = placeholder.group(1) != null && !placeholder.group(1).isEmpty();
            int position = isNumbered ? Math.min(values.size() - 1, Integer.parseInt(placeholder.group(1))) : used;
            // The word before a value may mark it as a secret, as in "using token {}".
            String key = template.substring(0, placeholder.start()).replaceFirst("(?s).*?([\\w.-]*)\\W*$", "$1");
            String value = Secrets.mask(key, textOf(values.get(position)));
            placeholder.appendReplacement(text, Matcher.quoteReplacement(value));
            used++;
        }
        placeholder.appendTail(text);
        List<Object> unused = new ArrayList<>(arguments.subList(0, index));
        unused.addAll(values.subList(used, values.size()));
        unused.stream().filter(Throwable.class::isInstance).findFirst()
                .ifPresent(cause -> text.append(": ").append(StableText.of(cause)));
        arguments.stream().flatMap(one -> one instanceof Object[] several ? Stream.of(several) : Stream.of(one))
                .filter(Throwable.class::isInstance).findFirst()
                .flatMap(cause -> ApplicationFrames.callsIn(((Throwable) cause).getStackTrace()))
                .ifPresent(calls -> text.append('\n').append(LoggedCalls.THROWN_IN).append(calls));
        return text.toString();
    }

    private static String textOf(Object value) {
        try {
            Object supplied = value instanceof Supplier<?> supplier ? supplier.get() : value;
            return supplied instanceof Throwable ? StableText.of(supplied) : ObjectText.of(supplied);
        } catch (RuntimeException unreadable) {
            return "?";
        }
    }
}
