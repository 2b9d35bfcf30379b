package dev.heddle.libraries.r2dbc;

import dev.heddle.jvm.Carrier;
import io.r2dbc.spi.R2dbcBadGrammarException;
import io.r2dbc.spi.R2dbcDataIntegrityViolationException;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcRollbackException;
import java.sql.SQLException;
import java.util.Objects;

/** The failures of R2DBC calls. */
final class BridgeErrors {

    private BridgeErrors() {}

    /** Returns R2DBC's exception for the class of an SQLSTATE. */
    static R2dbcException translated(SQLException cause) {
        String state = cause.getSQLState();
        return switch (Objects.toString(state, "08").substring(0, 2)) {
            case "23" -> new R2dbcDataIntegrityViolationException(cause.getMessage(), state, cause);
            case "40" -> new R2dbcRollbackException(cause.getMessage(), state, cause);
            case "22", "42" -> new R2dbcBadGrammarException(cause.getMessage(), state, cause);
            default -> new R2dbcNonTransientResourceException(cause.getMessage(), state, cause);
        };
    }

    /** Ends the run, because the real driver might support a feature. */
    static Error unsupported(String feature) {
        return Carrier.refusal("used " + feature + ", which Heddle's R2DBC driver does not support",
                "put this code behind an interface and use Scenario.standIn");
    }
}
