package dev.heddle.examples.libraries;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Provides;
import com.google.inject.Stage;
import com.google.inject.matcher.Matchers;
import com.google.inject.name.Names;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Objects wired by Guice: a pool, a slow singleton that the pool threads request concurrently, and an interceptor. */
@Singleton
final class GuicePrices implements Prices {
    private final Executor pool;
    private final Provider<Catalog> catalog;

    @Inject
    GuicePrices(Executor pool, Provider<Catalog> catalog) {
        this.pool = pool;
        this.catalog = catalog;
    }

    static Prices create(Consumer<String> done) {
        return Guice.createInjector(Stage.DEVELOPMENT, new PricesModule(done)).getInstance(Prices.class);
    }

    @Override
    public CompletionStage<Integer> of(int product) {
        return CompletableFuture.supplyAsync(() -> catalog.get().price(product), pool);
    }

    @Singleton
    static class Catalog {
        @Inject
        Catalog(Consumer<String> done) throws InterruptedException {
            Thread.sleep(200);
            done.accept("singleton");
        }

        int price(int product) {
            try {
                return Prices.fetch(product);
            } catch (InterruptedException e) {
                throw new CompletionException(e);
            }
        }
    }

    private static final class PricesModule extends AbstractModule {
        private final Consumer<String> done;

        PricesModule(Consumer<String> done) {
            this.done = done;
        }

        @Override
        protected void configure() {
            bind(Prices.class).to(GuicePrices.class);
            bindConstant().annotatedWith(Names.named("threads")).to(3);
            bindInterceptor(Matchers.only(Catalog.class), method -> method.getName().equals("price"), call -> {
                done.accept("interception");
                return call.proceed();
            });
        }

        @Provides
        @Singleton
        Executor pool(@Named("threads") int threads) {
            done.accept("provider");
            return Executors.newFixedThreadPool(threads);
        }

        @Provides
        Consumer<String> done() {
            return done;
        }
    }
}
