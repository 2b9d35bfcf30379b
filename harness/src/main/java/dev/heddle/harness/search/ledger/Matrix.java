package dev.heddle.harness.search.ledger;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.call.CallSite;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The part of a {@link Ledger} with a cell for each call and each way in which it can fail. */
public record Matrix(List<Cell> cells) {
    /** The reasons why the application makes a call. */
    public enum Stage {
        REQUEST("caused by requests"),
        POLL("in the background"),
        STARTUP("during startup"),
        RETRY("after a failed call"),
        FAILOVER("while another node is down"),
        RESTART("after a restart");

        private final String words;

        Stage(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }

        /** Returns true for the calls that only a fault causes. They are hit by a second fault. */
        public boolean isRecovery() {
            return compareTo(RETRY) >= 0;
        }
    }

    /**
     * A distinct call.
     *
     * @param position the order in which the calls of a stage first happened
     * @param trigger the application line that preceded a call by a library, or an empty string
     */
    public record Row(Stage stage, int position, CallSite site, String trigger) implements Comparable<Row> {
        private static final Comparator<Row> ORDER = Comparator.comparing(Row::stage).thenComparingInt(Row::position)
                .thenComparing(row -> row.site.id().route().purpose()).thenComparing(Row::toString);

        @Override
        public int compareTo(Row other) {
            // Formatting is slow, and most ties are between cells of one row.
            return equals(other) ? 0 : ORDER.compare(this, other);
        }

        /** Returns true if a client's request causes the call, however indirectly, and without any fault. */
        public boolean causedByRequest() {
            return stage == Stage.REQUEST;
        }

        /** Returns the call's source line, or the nearest that is known, or an empty string. */
        public String source() {
            return !site.location().isEmpty() || trigger.isEmpty() ? site.location() : "after " + trigger;
        }
    }

    /** The trials that make one call fail in one way. */
    public record Cell(Claim.CallFails claim, LedgerEntry entry) {
        public Row row() {
            return claim.row();
        }

        public CallFault fault() {
            return claim.fault();
        }

        /** Returns one of the {@link TrialStatus#REPORTED} states. */
        public TrialStatus status() {
            return entry.status() == TrialStatus.UNCHECKED ? TrialStatus.NOT_TRIED : entry.status();
        }

        /** Returns the injected faults, as in a schedule. */
        public String events() {
            return entry.details();
        }
    }

    /** Returns the cells among some entries. If several planners know a call, they share its first row. */
    static Matrix of(SortedMap<Claim, LedgerEntry> entries) {
        record DistinctCall(Stage stage, CallSite site) {}

        Map<DistinctCall, Row> rows = new HashMap<>();
        SortedMap<Claim.CallFails, LedgerEntry> cells = new TreeMap<>();
        entries.forEach((claim, entry) -> {
            if (claim instanceof Claim.CallFails cell) {
                Row row =
                        rows.computeIfAbsent(new DistinctCall(cell.row().stage, cell.row().site), first -> cell.row());
                cells.merge(new Claim.CallFails(row, cell.fault(), cell.variant()), entry, LedgerEntry::plus);
            }
        });
        return new Matrix(cells.entrySet().stream().map(cell -> new Cell(cell.getKey(), cell.getValue())).toList());
    }

    /** Returns the part with one fault per trial, or the part with two. */
    public Matrix part(boolean secondFaults) {
        return new Matrix(cells.stream().filter(cell -> cell.row().stage.isRecovery() == secondFaults).toList());
    }

    public List<Row> rows() {
        return cells.stream().map(Cell::row).distinct().toList();
    }

    public List<CallFault> faults() {
        return cells.stream().map(Cell::fault).distinct().sorted().toList();
    }

    public long count(TrialStatus status) {
        return cells.stream().filter(cell -> cell.status() == status).count();
    }

    /** Returns a line such as {@code 23 calls, failing in up to 6 ways: all 96 trials passed}. */
    public String summary() {
        Matrix first = part(false);
        Matrix second = part(true);
        int ways = first.faults().size();
        return Quantity.of(first.rows().size(), "call") + ", failing in "
                + (first.cells.size() < first.rows().size() * ways ? "up to " : "") + Quantity.of(ways, "way") + ": "
                + first.counts() + (second.cells.isEmpty() ? "" : "; second faults at "
                        + Quantity.of(second.rows().size(), "recovery call") + ": " + second.counts());
    }

    private String counts() {
        List<TrialStatus> present = cells.stream().map(Cell::status).distinct().sorted(Comparator.reverseOrder())
                .toList();
        return (present.equals(List.of(TrialStatus.PASSED)) && cells.size() > 1 ? "all " : "") + present.stream()
                .map(status -> (status == present.get(0) ? Quantity.of(count(status), "trial")
                        : Quantity.of(count(status))) + " " + status.words())
                .collect(Collectors.joining(", "));
    }
}
