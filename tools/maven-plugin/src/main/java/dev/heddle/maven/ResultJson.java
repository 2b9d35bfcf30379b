package dev.heddle.maven;

import dev.heddle.report.json.JsonMapper;
import dev.heddle.report.junit.TestReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A JSON object. Absent values are returned as empty strings, objects or lists.
 *
 * @param fields strings, numbers, booleans, maps and lists, sorted by name
 */
record ResultJson(Map<?, ?> fields) {
    /** Parses the first line only, because some JVM flags print more text at exit. */
    static ResultJson parse(String text) throws IOException {
        try {
            return of(JsonMapper.parse(text.lines().findFirst().orElse("")));
        } catch (IllegalArgumentException e) {
            throw new IOException("Heddle's JVM printed invalid JSON: " + text, e);
        }
    }

    private static ResultJson of(Object value) {
        return new ResultJson(value instanceof Map<?, ?> map ? new TreeMap<>(map) : Map.of());
    }

    String text(String name) {
        Object value = fields.get(name);
        return value == null ? "" : value.toString();
    }

    double number(String name) {
        return fields.get(name) instanceof Number number ? number.doubleValue() : 0;
    }

    boolean has(String name) {
        return fields.get(name) != null;
    }

    ResultJson object(String name) {
        return of(fields.get(name));
    }

    List<ResultJson> objects(String name) {
        return fields.get(name) instanceof List<?> list ? list.stream().map(ResultJson::of).toList() : List.of();
    }

    List<String> texts(String name) {
        return fields.get(name) instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of();
    }

    /** Returns this result with the runner's verdict. A result without a verdict is an error. */
    TestReport.Case testCase(String name) {
        ResultJson judged = object("case");
        return has("case")
                ? new TestReport.Case(name, number("seconds"), TestReport.Status.valueOf(judged.text("status")),
                        judged.text("message"), String.join("\n", judged.texts("details")))
                : new TestReport.Case(name, number("seconds"), TestReport.Status.ERROR, text("message"), "");
    }
}
