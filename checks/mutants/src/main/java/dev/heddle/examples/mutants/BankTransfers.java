package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Bank accounts with a ledger, on two nodes. A request locks the rows of its accounts, in the order of their ids. */
public final class BankTransfers {
    private static final String SCHEMA = """
            CREATE TABLE accounts (id bigserial PRIMARY KEY, owner text NOT NULL, cents bigint NOT NULL);
            CREATE TABLE entries (id bigserial PRIMARY KEY, account_id bigint NOT NULL REFERENCES accounts,
                cents bigint NOT NULL, booked_at timestamptz NOT NULL DEFAULT now());
            """;

    private final Safeguards safeguards;
    private final SqlPool pool;

    private BankTransfers(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(BankTransfers.class, setup);
        return Scenario.processes(2, () -> new BankTransfers(safeguards).start())
                .uses(SqlPool.server(SCHEMA))
                .requests("bank-transfers.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /accounts", this::open)
                .on("POST /accounts/*/deposits", this::deposit)
                .on("POST /accounts/*/transfers", this::transfer)
                .on("GET /accounts/*", this::show)
                .serve();
    }

    private WebReply open(WebRequest request) throws Exception {
        String insert = "INSERT INTO accounts (owner, cents) VALUES (?, 0) RETURNING *";
        return WebReply.json(201, pool.autoCommit(sql -> sql.first(insert, request.field("owner"))));
    }

    private WebReply deposit(WebRequest request) throws Exception {
        String select = "SELECT * FROM accounts WHERE id = ?" + safeguards.clause("deposit-lock", "FOR UPDATE");
        return pool.transaction("deposit-transaction", sql -> {
            Columns account = sql.first(select, request.id());
            return WebReply.json(200, book(sql, account, request.positive("cents")));
        });
    }

    private WebReply transfer(WebRequest request) throws Exception {
        long payerId = request.id();
        long payeeId = request.positive("to");
        long cents = request.positive("cents");
        String select = "SELECT * FROM accounts WHERE id IN (?, ?) ORDER BY id"
                + safeguards.clause("transfer-lock", "FOR UPDATE");
        return pool.transaction("transfer-transaction", sql -> {
            List<Columns> accounts = sql.query(select, payerId, payeeId);
            if (accounts.size() != 2) {
                throw new RefusedRequest(404, "a transfer needs two accounts");
            }
            Columns payer = accounts.get(payerId < payeeId ? 0 : 1);
            Columns payee = accounts.get(payerId < payeeId ? 1 : 0);
            if (payer.number("cents") < cents) {
                throw new RefusedRequest(422, "insufficient funds");
            }
            Columns debited = book(sql, payer, -cents);
            book(sql, payee, cents);
            return WebReply.json(200, debited);
        });
    }

    private static Columns book(SqlSession sql, Columns account, long cents) throws SQLException {
        long id = account.number("id");
        sql.update("INSERT INTO entries (account_id, cents) VALUES (?, ?)", id, cents);
        return sql.first("UPDATE accounts SET cents = ? WHERE id = ? RETURNING *", account.number("cents") + cents, id);
    }

    private WebReply show(WebRequest request) throws Exception {
        String select = "SELECT * FROM accounts WHERE id = ?";
        return WebReply.json(200, pool.autoCommit(sql -> sql.first(select, request.id())));
    }
}
