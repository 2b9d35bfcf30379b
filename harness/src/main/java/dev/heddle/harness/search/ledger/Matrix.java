package dev.heddle.harness.search.ledger;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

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

        /**
         * Returns true if a fault loses a change that others can see. A caller cannot tell whether the change has taken
         * effect, and must handle both, so a pass needs both trials.
         */
        public boolean needsLoss(CallFault fault) {
            boolean isLoss = fault == CallFault.LOST_BEFORE || fault == CallFault.LOST_AFTER;
            return isLoss && site.consequence() == CallPurpose.Consequence.VISIBLE;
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

    /** Returns the matrix of some cells. If several planners know a call, they share its first row. */
    static Matrix of(List<Cell> ofPlanners) {
        record DistinctCall(Stage stage, CallSite site) {}

        Map<DistinctCall, Row> rows = new HashMap<>();
        SortedMap<Claim.CallFails, LedgerEntry> cells = new TreeMap<>();
        for (Cell cell : ofPlanners) {
            Row row = rows.computeIfAbsent(new DistinctCall(cell.row().stage, cell.row().site), first -> cell.row());
            cells.merge(new Claim.CallFails(row, cell.fault(), cell.claim.variant()), cell.entry, LedgerEntry::plus);
        }
        return new Matrix(cells.entrySet().stream().map(cell -> new Cell(cell.getKey(), cell.getValue())).toList());
    }

    public Matrix singleFaults() {
        return new Matrix(cells.stream().filter(cell -> !cell.row().stage.isRecovery()).toList());
    }

    public Matrix secondFaults() {
        return new Matrix(cells.stream().filter(cell -> cell.row().stage.isRecovery()).toList());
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
        Matrix single = singleFaults();
        int ways = single.faults().size();
        String upTo = single.cells.size() < single.rows().size() * ways ? "up to " : "";
        String ofSingle = Quantity.of(single.rows().size(), "call") + ", failing in " + upTo + Quantity.of(ways, "way")
                + ": " + single.counts();
        Matrix second = secondFaults();
        if (second.cells.isEmpty()) {
            return ofSingle;
        }
        return ofSingle + "; second faults at " + Quantity.of(second.rows().size(), "recovery call") + ": "
                + second.counts();
    }

    private String counts() {
        if (cells.size() > 1 && count(TrialStatus.PASSED) == cells.size()) {
            return "all " + Quantity.of(cells.size(), "trial") + " " + TrialStatus.PASSED.words();
        }
        List<String> parts = new ArrayList<>();
        cells.stream().map(Cell::status).distinct().sorted(Comparator.reverseOrder()).forEach(status -> {
            String number = parts.isEmpty() ? Quantity.of(count(status), "trial") : Quantity.of(count(status));
            parts.add(number + " " + status.words());
        });
        return String.join(", ", parts);
    }
}
