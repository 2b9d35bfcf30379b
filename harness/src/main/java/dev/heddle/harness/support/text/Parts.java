package dev.heddle.harness.support.text;

import dev.heddle.harness.support.secret.Secrets;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/** The fields or elements of an object, with their format. */
record Parts(Form form, Object[] values) {
    private static final int MAX_ELEMENTS = 100;

    /** The initial values of primitive fields. */
    private static final List<Object> UNSET = List.of(false, '\0', (byte) 0, (short) 0, 0, 0L, 0f, 0d);

    /**
     * The format of the parts.
     *
     * @param labels the text before each part; none for the elements of a collection
     * @param keys the names of the parts if the text does not show them, as in a case class; otherwise none
     * @param sorted true if the parts have no defined order
     * @param caches the parts that may hold values computed on first use
     */
    record Form(String open, String separator, String close, List<String> labels, List<String> keys, boolean sorted,
            BitSet caches) {
        Form(String open, String separator, String close) {
            this(open, separator, close, List.of(), List.of(), false, new BitSet());
        }

        Form asSorted() {
            return new Form(open, separator, close, labels, keys, true, caches);
        }

        Form withKeys(List<String> names) {
            return new Form(open, separator, close, labels, names, sorted, caches);
        }

        /** Marks a part's text as secret if its field name, which the text does not show, indicates a secret. */
        String masked(int part, String text) {
            return part < keys.size() && Secrets.isSecret(keys.get(part), text) ? Secrets.mark(text) : text;
        }

        String label(int part) {
            return labels.isEmpty() ? "" : labels.get(part);
        }
    }

    /** Returns the first elements of a collection, read in order and followed by a count of the omitted elements. */
    static Parts of(Form form, int size, IntFunction<Object> element) {
        if (form.sorted() && size > MAX_ELEMENTS) {
            // Iteration order differs between JVMs, so show only the size.
            return new Parts(form, new Object[] {"… " + size + " elements"});
        }
        Object[] values = new Object[Math.min(size, MAX_ELEMENTS + 1)];
        for (int i = 0; i < values.length; i++) {
            values[i] = i == MAX_ELEMENTS ? "… " + (size - MAX_ELEMENTS) + " more" : element.apply(i);
        }
        return new Parts(form, values);
    }

    /** Returns true if the part may be a lazily computed field that was still unset in the snapshot. */
    boolean isEmptyCache(int part) {
        Object value = values[part];
        return form.caches().get(part) && (value == null || UNSET.stream().anyMatch(unset -> unset.equals(value)));
    }

    /** Returns the text that the generated {@code toString} of a record or case class would return. */
    String generatedText() {
        StringBuilder out = new StringBuilder(form.open());
        for (int i = 0; i < values.length; i++) {
            out.append(i == 0 ? "" : form.separator()).append(form.label(i)).append(values[i]);
        }
        return out.append(form.close()).toString();
    }
}
