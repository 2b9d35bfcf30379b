package dev.heddle.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.text.Numerals;
import dev.heddle.harness.support.text.ScalaParts;
import dev.heddle.harness.world.error.HookError;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** JSON conversion for HTTP message bodies. */
final class JsonBodies {
    private JsonBodies() {}

    /** Implements {@code HttpReply.json}. */
    static Object read(String body, Object[] path) {
        Object value = parse(body);
        for (Object step : path) {
            if (value instanceof Map<?, ?> members && members.containsKey(step)) {
                value = members.get(step);
            } else if (value instanceof List<?> items && step instanceof Integer i && i >= 0 && i < items.size()) {
                value = items.get(i);
            } else {
                throw new AssertionError("the body has no value at " + Arrays.toString(path) + ": " + body);
            }
        }
        return value;
    }

    private static Object parse(String body) {
        if (body.isBlank()) {
            throw new AssertionError("the body is not JSON: it is empty");
        }
        try {
            return new GsonBuilder().setStrictness(Strictness.STRICT)
                    .setObjectToNumberStrategy(reader -> Numerals.parse(reader.nextString()))
                    .create().fromJson(body, Object.class);
        } catch (JsonParseException e) {
            throw new AssertionError("the body is not JSON: " + body);
        }
    }

    /** Returns the JSON for an object. */
    static String write(Object body) {
        // A mapper with warm caches would make an execution depend on those before it.
        return new GsonBuilder().serializeNulls().disableHtmlEscaping().registerTypeAdapterFactory(new Substitutes())
                .create().toJson(body);
    }

    /** The mapping of the types whose fields mean nothing to a server, such as optionals, dates and Scala's lists. */
    private static final class Substitutes implements TypeAdapterFactory {
        @Override
        public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> declared) {
            return new TypeAdapter<T>() {
                @Override
                public void write(JsonWriter out, T value) throws IOException {
                    Object plain = substitute(value);
                    if (plain == null) {
                        out.nullValue();
                    } else if (plain instanceof Number number) {
                        out.value(number);
                    } else if (plain instanceof Set<?> unordered) {
                        // The order of a hash set may differ between JVMs.
                        Object[] sorted = unordered.toArray();
                        Arrays.sort(sorted, Comparator.comparing((Object item) -> gson.toJson(item)));
                        standardAdapter(gson, Object[].class).write(out, sorted);
                    } else {
                        standardAdapter(gson, plain.getClass()).write(out, plain);
                    }
                }

                @Override
                public T read(JsonReader in) {
                    throw new UnsupportedOperationException("bodies are read as maps and lists");
                }
            };
        }

        @SuppressWarnings("unchecked")
        private TypeAdapter<Object> standardAdapter(Gson gson, Class<?> type) {
            // The library would silently write null.
            boolean isLocalNonRecord = type.isLocalClass() && !type.isRecord();
            if (type.isAnonymousClass() || isLocalNonRecord) {
                throw HookError.wrong("a client", "cannot send the local class " + type.getName() + " as JSON; use a"
                        + " record or a map");
            }
            return (TypeAdapter<Object>) gson.getDelegateAdapter(this, TypeToken.get(type));
        }

        private static @Nullable Object substitute(@Nullable Object given) {
            Object value = ScalaParts.toJava(given);
            if (value instanceof Optional<?> optional) {
                return substitute(optional.orElse(null));
            } else if (value instanceof OptionalInt optional) {
                return substitute(optional.stream().boxed().findAny());
            } else if (value instanceof OptionalLong optional) {
                return substitute(optional.stream().boxed().findAny());
            } else if (value instanceof OptionalDouble optional) {
                return substitute(optional.stream().boxed().findAny());
            } else if (value instanceof Map<?, ?> map) {
                // The order of a hash map may differ between JVMs.
                Map<String, Object> sorted = new TreeMap<>();
                map.forEach((name, member) -> sorted.put(String.valueOf(name), member));
                return sorted;
            } else if (value instanceof Collection<?> items) {
                boolean ordered = !(items instanceof Set) || items instanceof SortedSet
                        || items instanceof LinkedHashSet;
                return ordered ? items.toArray() : items;
            }
            return value != null && isText(value) ? value.toString() : value;
        }

        /** Returns true for enum constants, case objects, and the value types of the JDK and of Scala. */
        private static boolean isText(Object value) {
            if (value instanceof Number || value instanceof Boolean) {
                return false;
            }
            String type = value.getClass().getName();
            return value instanceof Enum || SpecialCase.PLATFORM.appliesTo(type) || type.startsWith("scala.")
                    || ScalaParts.implementing(value.getClass(), "scala.Product") != null;
        }
    }
}
