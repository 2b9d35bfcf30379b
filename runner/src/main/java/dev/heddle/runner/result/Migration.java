package dev.heddle.runner.result;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The changes that bring the parsed JSON of a result of version 12, or of a checkpoint of version 1, into today's form.
 * Those searches had cautious executions, which they counted apart.
 */
public final class Migration {
    private Migration() {}

    /** Returns a JSON value in today's form. A value that already has that form is returned as an equal one. */
    public static @Nullable Object of(@Nullable Object json) {
        if (json instanceof List<?> elements) {
            return elements.stream().filter(element -> !isCautious(element)).map(Migration::of).toList();
        }
        if (!(json instanceof Map<?, ?> members)) {
            return json;
        }
        Map<Object, @Nullable Object> migrated = new LinkedHashMap<>();
        members.forEach((name, value) -> migrated.put(name, of(value)));
        if (members.get("all") instanceof Map<?, ?> counts && members.containsKey("defectFaults")) {
            migrated.put("executions", counts.get("counted"));
        }
        return migrated;
    }

    /** Returns true for the remark of a cautious execution, alone or with its count. */
    private static boolean isCautious(@Nullable Object element) {
        Object remark = element instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : element;
        return remark instanceof Map<?, ?> members && "CAUTIOUS".equals(members.get("topic"));
    }
}
