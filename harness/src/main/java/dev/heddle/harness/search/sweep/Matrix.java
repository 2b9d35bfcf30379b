package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.call.CallSite;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a sweep so far: a cell for each call and each way in which it can fail. */
public record Matrix(List<Cell> cells) {
    public static final Matrix EMPTY = new Matrix(List.of());

    private static final Comparator<Cell> ORDER = Comparator.comparing((Cell cell) -> cell.row().stage)
            .thenComparingInt(cell -> cell.row().position).thenComparing(Cell::row, Matrix::compareTexts)
            .thenComparing(Cell::fault).thenComparing(cell -> cell.id.variant);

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
        boolean isRecovery() {
            return compareTo(RETRY) >= 0;
        }
    }

    /** The states of a cell. If results are merged, the later state wins. */
    public enum CellStatus {
        NOT_TRIED("notTried", "not tried yet"),
        /** The call happens before the scenario's {@code readyWhen} condition allows faults. */
        EXCLUDED("excluded", "before readyWhen"),
        NOT_REACHED("notReached", "not reached"),
        NO_EFFECT("noEffect", "without effect"),
        /** A limit ended the trial before its properties were decided, or before an expected redelivery. */
        UNDECIDED("undecided", "undecided"),
        PASSED("passed", "passed"),
        WARNED("warned", "with a warning"),
        FAILED("failed", "failed");

        private final String id;
        private final String words;

        CellStatus(String id, String words) {
            this.id = id;
            this.words = words;
        }

        /** Returns the status of a trial that has not passed. A known defect says nothing about the application. */
        public static CellStatus ofFailure(Outcome outcome) {
            return outcome.defect().isPresent() ? UNDECIDED : FAILED;
        }

        /** Returns true if the trial has had its fault, and a result. */
        public boolean isDecided() {
            return compareTo(PASSED) >= 0;
        }

        /** Returns the key in JSON results. */
        public String id() {
            return id;
        }

        public String words() {
            return words;
        }
    }

    /**
     * A distinct call.
     *
     * @param position the order in which the calls of a stage first happened
     * @param trigger the application line that preceded a call by a library, or an empty string
     */
    public record Row(Stage stage, int position, CallSite site, String trigger) {
        /** Returns true if a client's request causes the call, however indirectly, and without any fault. */
        public boolean causedByRequest() {
            return stage == Stage.REQUEST;
        }

        /** Returns the call's source line, or the nearest that is known, or an empty string. */
        public String source() {
            return !site.location().isEmpty() || trigger.isEmpty() ? site.location() : "after " + trigger;
        }
    }

    /** @param variant tells several trials of the same call and fault apart; usually an empty string */
    public record CellId(Row row, CallFault fault, String variant) {}

    /** @param events the injected faults, as in a schedule */
    public record Cell(CellId id, CellStatus status, String events) {
        public Row row() {
            return id.row;
        }

        public CallFault fault() {
            return id.fault;
        }
    }

    /** Returns the results of both matrices. The order of the operands does not matter. */
    public Matrix plus(Matrix other) {
        if (other.cells.isEmpty()) {
            return this;
        }
        Map<CellId, Cell> merged = new LinkedHashMap<>();
        Stream.concat(cells.stream(), other.cells.stream()).forEach(cell -> merged.merge(cell.id, cell,
                BinaryOperator.maxBy(Comparator.comparing(Cell::status).thenComparing(Cell::events))));
        return new Matrix(merged.values().stream().sorted(ORDER).toList());
    }

    /** Breaks ties between rows. Formatting is slow, and most comparisons are between cells of one row. */
    private static int compareTexts(Row one, Row other) {
        if (one.equals(other)) {
            return 0;
        }
        int byPurpose = one.site.id().route().purpose().compareTo(other.site.id().route().purpose());
        return byPurpose != 0 ? byPurpose : one.toString().compareTo(other.toString());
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

    public long count(CellStatus status) {
        return cells.stream().filter(cell -> cell.status == status).count();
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
        List<CellStatus> present = cells.stream().map(Cell::status).distinct().sorted(Comparator.reverseOrder())
                .toList();
        return (present.equals(List.of(CellStatus.PASSED)) && cells.size() > 1 ? "all " : "") + present.stream()
                .map(status -> (status == present.get(0) ? Quantity.of(count(status), "trial")
                        : Quantity.of(count(status))) + " " + status.words)
                .collect(Collectors.joining(", "));
    }
}
