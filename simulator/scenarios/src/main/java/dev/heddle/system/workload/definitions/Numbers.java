package dev.heddle.system.workload.definitions;

import dev.heddle.api.Invocation;
import dev.heddle.harness.world.error.HookError;
import java.util.List;

/** The numbers that operations return: ids, tokens, offsets and counts. */
final class Numbers {
    private Numbers() {}

    static boolean hasOne(Invocation succeeded) {
        return succeeded.result().numbers().size() + succeeded.values().size() == 1;
    }

    /** @param meaning the name of the number, for the message if the adapter has not returned one */
    static long of(Invocation succeeded, String meaning) {
        if (!hasOne(succeeded)) {
            throw HookError.wrong("the workload", "has no " + meaning + " in the result of '"
                    + succeeded.operation().type() + "'; return Result.ok(" + meaning + ")");
        }
        List<Long> numbers = succeeded.result().numbers();
        return numbers.isEmpty() ? succeeded.values().getFirst() : numbers.getFirst();
    }
}
