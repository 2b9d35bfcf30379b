package dev.heddle.requests.document;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import dev.heddle.harness.support.text.Numerals;
import java.io.IOException;
import java.io.StringReader;

/** Conversions between strict JSON and maps, lists, strings, numbers, booleans and null. */
final class JsonSyntax {
    /** The end of a position. In a deeply nested file, it is too long for a message. */
    private static final String PATH = "(?s) path .*";

    private JsonSyntax() {}

    /** @throws IllegalArgumentException if the text is malformed; the message has the position */
    static Object parse(String text) {
        // Replies are parsed during executions, and warm caches would make one execution depend on those before it.
        Gson gson = new GsonBuilder().setStrictness(Strictness.STRICT)
                .setObjectToNumberStrategy(number -> Numerals.parse(number.nextString())).create();
        JsonReader reader = gson.newJsonReader(new StringReader(text));
        try {
            Object value = gson.fromJson(reader, Object.class);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new JsonParseException("more text follows the value");
            }
            return value;
        } catch (JsonParseException | IOException e) {
            // The reader reveals its line and column only in its description.
            String position = reader.toString().substring(JsonReader.class.getSimpleName().length());
            if (String.valueOf(e.getMessage()).contains("Nesting limit")) {
                throw new OversizedDocumentException("nested more than " + reader.getNestingLimit() + " levels deep"
                        + position.replaceFirst(PATH, "") + "; flatten it", e);
            }
            throw new IllegalArgumentException("malformed JSON" + position, e);
        }
    }

    static String write(Object value) {
        JsonSerializer<Double> doubles = (number, type, context) -> finiteOrNull(number);
        return new GsonBuilder().serializeNulls().disableHtmlEscaping().registerTypeAdapter(Double.class, doubles)
                .create().toJson(value);
    }

    /** A numeral such as 1e999 is parsed as infinity, which JSON cannot express. */
    private static JsonElement finiteOrNull(Double number) {
        return Double.isFinite(number) ? new JsonPrimitive(number) : JsonNull.INSTANCE;
    }
}
