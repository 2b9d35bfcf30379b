package dev.heddle.documents;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.swagger.parser.OpenAPIParser;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.SpecVersion;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Converts a Swagger 2 or OpenAPI 3 document to OpenAPI 3 in JSON. References stay as they are. */
public final class OpenApiToJson implements UnaryOperator<String> {

    /** @throws IllegalArgumentException if the text is not such a document */
    @Override
    public String apply(String text) {
        ParseOptions options = new ParseOptions();
        // To resolve references, the parser would download whatever they name.
        options.setResolve(false);
        options.setValidateExternalRefs(false);
        SwaggerParseResult result = new OpenAPIParser().readContents(text, null, options);
        OpenAPI document = result.getOpenAPI();
        if (document == null) {
            throw new IllegalArgumentException("invalid OpenAPI document: " + result.getMessages());
        }
        ObjectMapper mapper = document.getSpecVersion() == SpecVersion.V31 ? Json31.mapper() : Json.mapper();
        try {
            return mapper.writeValueAsString(document);
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid OpenAPI document: " + e.getMessage(), e);
        }
    }
}
