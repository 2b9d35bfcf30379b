package dev.heddle.examples.libraries;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A Guava cache that a thread pool reads, refreshes and cleans up. */
final class GuavaPrices implements Prices {
    private final ScheduledExecutorService pool =
            Executors.newScheduledThreadPool(3, new ThreadFactoryBuilder().setNameFormat("prices-%d").build());
    private final LoadingCache<Integer, Integer> cache;

    GuavaPrices(Consumer<String> done) {
        CacheLoader<Integer, Integer> loader = new CacheLoader<>() {
            @Override
            public Integer load(Integer product) throws InterruptedException {
                done.accept("load");
                return Prices.fetch(product);
            }

            @Override
            public ListenableFuture<Integer> reload(Integer product, Integer old) throws Exception {
                done.accept("refresh");
                return super.reload(product, old);
            }
        };
        cache = CacheBuilder.newBuilder()
                .maximumSize(4)
                .refreshAfterWrite(Duration.ofSeconds(3))
                .expireAfterWrite(Duration.ofSeconds(10))
                .removalListener(removal -> done.accept(removal.getCause().name()))
                .build(CacheLoader.asyncReloading(loader, pool));
        pool.scheduleWithFixedDelay(cache::cleanUp, 5, 5, TimeUnit.SECONDS);
    }

    @Override
    public CompletionStage<Integer> of(int product) {
        return CompletableFuture.supplyAsync(() -> cache.getUnchecked(product), pool);
    }
}
