package dev.heddle.libraries.r2dbc;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.system.service.R2dbcUrls;
import dev.heddle.system.service.ServiceCalls;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** The source of R2DBC connections to a database of the scenario. */
public final class BridgeFactory implements ConnectionFactory {
    private final String url;

    private BridgeFactory(String url) {
        this.url = url;
    }

    /** Returns the factory for some {@link ConnectionFactoryOptions}, or null if they name another database. */
    public static Object find(Object options) {
        String url = R2dbcUrls.toJdbc(name -> ((ConnectionFactoryOptions) options).getValue(Option.valueOf(name)));
        return ServiceCalls.hasDatabase(url) ? new BridgeFactory(url) : null;
    }

    @Override
    public Publisher<Connection> create() {
        return Mono.fromCallable(() -> {
            SimulatedProcess.current().jvm().port().remark(new Remark(Remark.Topic.REPLACED, "the R2DBC driver"));
            return new BridgeConnection(ServiceCalls.connect(url));
        });
    }

    @Override
    public ConnectionFactoryMetadata getMetadata() {
        return () -> "PostgreSQL";
    }
}
