package dev.heddle.api.http;

import java.util.Map;

/**
 * A node's request to an {@link HttpService}.
 *
 * @param method the method, such as {@code POST}
 * @param path the path with the query, such as {@code /payments?order=7}
 * @param headers the values by case-insensitive name
 * @param body the body as text
 */
public record ServiceRequest(String method, String path, Map<String, String> headers, String body) {}
