/**
 * The pipeline behind all tools. This package has the types that its stages share: the target, replays, and the
 * caller's callbacks. The stages are {@code search}, {@code verify}, {@code minimize}, {@code explain} and
 * {@code save}; begin reading with {@code pipeline.Pipeline}.
 */
package dev.heddle.runner;
