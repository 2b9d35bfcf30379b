package dev.heddle.examples.libraries;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Two Caffeine caches: one loads on the common pool, and the other on the caller's thread. */
final class CaffeinePrices implements Prices {
    private final AsyncLoadingCache<Integer, Integer> ordinary;
    private final LoadingCache<Integer, Integer> urgent;

    CaffeinePrices(Consumer<String> done) {
        ordinary = Caffeine.newBuilder()
                .maximumSize(4)
                .refreshAfterWrite(Duration.ofSeconds(3))
                .expireAfterWrite(Duration.ofSeconds(10))
                .scheduler(Scheduler.systemScheduler())
                .removalListener((product, price, cause) -> done.accept(cause.name()))
                .buildAsync(new CacheLoader<Integer, Integer>() {
                    @Override
                    public Integer load(Integer product) throws InterruptedException {
                        done.accept("async load");
                        return Prices.fetch(product);
                    }

                    @Override
                    public Integer reload(Integer product, Integer old) throws InterruptedException {
                        done.accept("refresh");
                        return Prices.fetch(product);
                    }
                });
        urgent = Caffeine.newBuilder().expireAfterAccess(Duration.ofSeconds(2)).build(product -> {
            done.accept("load");
            return Prices.fetch(product);
        });
    }

    @Override
    public CompletionStage<Integer> of(int product) {
        return product % 5 == 0 ? CompletableFuture.completedFuture(urgent.get(product)) : ordinary.get(product);
    }
}
