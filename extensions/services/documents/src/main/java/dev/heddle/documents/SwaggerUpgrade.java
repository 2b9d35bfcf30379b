package dev.heddle.documents;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.parser.converter.SwaggerConverter;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.util.function.Function;

/** Converts a Swagger 2 document to OpenAPI 3, both in JSON. References stay as they are. */
public final class SwaggerUpgrade implements Function<String, Object> {
    private static final String PROBLEM = "invalid Swagger 2 document; check it with a validator";

    /** @throws IllegalArgumentException if the text is not such a document */
    @Override
    public String apply(String json) {
        ParseOptions options = new ParseOptions();
        // To resolve references, the parser would download whatever they name.
        options.setResolve(false);
        options.setValidateExternalRefs(false);
        SwaggerParseResult result;
        try {
            result = new SwaggerConverter().readContents(json, null, options);
        } catch (RuntimeException e) {
            // The library casts and dereferences the parts of a document without checking them.
            throw new IllegalArgumentException(PROBLEM, e);
        }
        if (result.getOpenAPI() == null) {
            throw new IllegalArgumentException(PROBLEM);
        }
        try {
            return Json.mapper().writeValueAsString(result.getOpenAPI());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(PROBLEM, e);
        }
    }
}
