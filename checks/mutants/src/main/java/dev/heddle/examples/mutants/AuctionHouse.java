package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Auctions on a single node, which decides in memory, under a lock for each lot. One thread writes the changes to the
 * database, and a request waits for its write.
 */
public final class AuctionHouse {
    private record Lot(long id, long cents, String leader, boolean isOpen) {
        WebReply reply(int status) {
            return WebReply.json(status, Map.of("id", id, "cents", cents, "leader", leader, "open", isOpen));
        }
    }

    private static final String SCHEMA = """
            CREATE TABLE lots (id bigserial PRIMARY KEY, title text NOT NULL, cents bigint NOT NULL,
                leader text NOT NULL DEFAULT '', status text NOT NULL DEFAULT 'open');
            CREATE TABLE bids (lot_id bigint NOT NULL REFERENCES lots, bidder text NOT NULL, cents bigint NOT NULL);
            """;

    private final Map<Long, Lot> lots = new ConcurrentHashMap<>();
    private final Map<Long, Lock> locks = new ConcurrentHashMap<>();
    private final ExecutorService writer = Executors.newSingleThreadExecutor();
    private final Safeguards safeguards;
    private final SqlPool pool;

    private AuctionHouse(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(AuctionHouse.class, setup);
        return Scenario.processes(1, () -> new AuctionHouse(safeguards).start())
                .uses(SqlPool.server(SCHEMA))
                .requests("auction-house.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /lots", this::offer)
                .on("POST /lots/*/bids", locked("bid-lock", this::bid))
                .on("POST /lots/*/hammer", locked("close-lock", this::close))
                .on("GET /lots/*", locked("read-lock", request -> load(request.id()).reply(200)))
                .on("GET /lots/*/bids", this::listBids)
                .serve();
    }

    private WebRoutes.Action locked(String site, WebRoutes.Action action) {
        return request -> {
            Lock lock = locks.computeIfAbsent(request.id(), id -> new ReentrantLock());
            return safeguards.locked(site, lock, () -> action.handle(request));
        };
    }

    private WebReply offer(WebRequest request) throws Exception {
        String insert = "INSERT INTO lots (title, cents) VALUES (?, ?) RETURNING *";
        Columns row = pool.autoCommit(sql -> sql.first(insert, request.field("title"), request.positive("cents")));
        return toLot(row).reply(201);
    }

    private WebReply bid(WebRequest request) throws Exception {
        Lot lot = loadOpen(request.id());
        Lot raised = new Lot(lot.id(), request.positive("cents"), request.field("bidder"), true);
        if (raised.cents() <= lot.cents()) {
            throw new RefusedRequest(409, "the bid is too low");
        }
        store("bid-reply", raised, () -> pool.transaction("bid-transaction", sql -> {
            sql.update("INSERT INTO bids VALUES (?, ?, ?)", lot.id(), raised.leader(), raised.cents());
            return sql.update(
                    "UPDATE lots SET cents = ?, leader = ? WHERE id = ?", raised.cents(), raised.leader(), lot.id());
        }));
        return raised.reply(200);
    }

    private WebReply close(WebRequest request) throws Exception {
        Lot lot = loadOpen(request.id());
        Lot closed = new Lot(lot.id(), lot.cents(), lot.leader(), false);
        String update = "UPDATE lots SET status = 'closed' WHERE id = ?";
        store("close-reply", closed, () -> pool.autoCommit(sql -> sql.update(update, lot.id())));
        return closed.reply(200);
    }

    private WebReply listBids(WebRequest request) throws Exception {
        String select = "SELECT bidder, cents FROM bids WHERE lot_id = ? ORDER BY cents";
        return WebReply.json(200, pool.autoCommit(sql -> sql.query(select, request.id())));
    }

    private void store(String site, Lot lot, Callable<Integer> write) throws Exception {
        Future<Integer> written = writer.submit(write);
        try {
            if (safeguards.keeps(site)) {
                written.get();
            }
        } catch (Exception e) {
            // The write may have taken effect, so only the database knows the lot's state.
            lots.remove(lot.id());
            throw e;
        }
        lots.put(lot.id(), lot);
    }

    private Lot loadOpen(long id) throws Exception {
        Lot lot = load(id);
        if (!lot.isOpen()) {
            throw new RefusedRequest(409, "the lot is closed");
        }
        return lot;
    }

    private Lot load(long id) throws Exception {
        Lot lot = lots.get(id);
        if (lot == null) {
            lot = toLot(pool.autoCommit(sql -> sql.first("SELECT * FROM lots WHERE id = ?", id)));
            lots.put(id, lot);
        }
        return lot;
    }

    private static Lot toLot(Columns row) {
        return new Lot(row.number("id"), row.number("cents"), row.text("leader"), row.text("status").equals("open"));
    }
}
