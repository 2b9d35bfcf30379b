package dev.heddle.extensions.trials.play;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A call that has followed a request, as plain data.
 *
 * @param statement its SQL, or an empty string
 * @param moves the injections that can make it fail in each way, the preferred one first
 */
public record CallRecord(CallId id, CallSite site, String statement, boolean writesFile,
        Map<CallFault, List<String>> moves) {

    private static final Pattern QUERY = Pattern.compile("(?i)\\b(from|table)[\\s(]++(?!\"?(pg_|information_schema))");
    private static final Pattern WRITE = Pattern.compile("insert|update|delete|merge");
    private static final Pattern RANDOM = Pattern.compile("(?i)\\brand(om)?\\s*\\(");
    private static final Pattern HOUSEKEEPING = Pattern.compile("login|show|set|begin|start|select|empty statement");

    /** Returns the record of a call that has completed. */
    static CallRecord of(Call call, World world) {
        Map<CallFault, List<String>> moves = new EnumMap<>(CallFault.class);
        boolean isAnswered = call.reply() != null;
        for (CallFault fault : CallFault.values()) {
            moves.put(fault,
                    fault.injections(call, world).filter(injection -> injection.moment().canBeAwaited(isAnswered))
                            .map(CallFault.Injection::move).toList());
        }
        return new CallRecord(call.id(), call.site(), call.statement(), call.parties().write() != null, moves);
    }

    /** Returns the injections that can cause a fault at this call, the preferred one first. */
    public List<String> movesFor(CallFault fault) {
        return moves.getOrDefault(fault, List.of());
    }

    /** Returns true if the call may change something at its peer. */
    public boolean changesPeer() {
        return site.consequence() != CallPurpose.Consequence.NONE;
    }

    /** Returns true for a query of the application's tables, unlike those of a pool or a driver. */
    public boolean readsTable() {
        return QUERY.matcher(statement).find();
    }

    /** Returns true for a statement that inserts, updates or deletes. */
    public boolean writesRows() {
        return WRITE.matcher(id.route().purpose()).lookingAt() && !statement.isEmpty();
    }

    /** Returns true if the statement has the name of a table, with or without its schema. */
    public boolean namesTable(String table) {
        String name = table.substring(table.lastIndexOf('.') + 1);
        return Stream.of(statement.split("\\W+")).anyMatch(name::equalsIgnoreCase);
    }

    public boolean choosesAtRandom() {
        return RANDOM.matcher(statement).find();
    }

    /** Returns true for a call with which a driver opens, configures or tests its connection. */
    public boolean isHousekeeping() {
        return !changesPeer() && HOUSEKEEPING.matcher(id.route().purpose()).matches();
    }

    /** Returns true if the call is known to belong to the request, and not just to have followed it. */
    public boolean isOfRequest() {
        return !id.request().isEmpty();
    }
}
