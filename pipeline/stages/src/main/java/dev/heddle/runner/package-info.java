/**
 * The pipeline behind all tools. This package contains the types that its stages share: the target, replays, and the
 * caller's callbacks. The stages are {@code search}, {@code verify}, {@code minimize}, {@code explain} and
 * {@code save}; start reading at {@code pipeline.Pipeline}.
 */
package dev.heddle.runner;
