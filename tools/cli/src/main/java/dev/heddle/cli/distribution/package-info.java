/** One search on several machines: {@code --join}, {@code --shard} and {@code merge}. */
package dev.heddle.cli.distribution;
