/** One campaign on several machines: {@code --join}, {@code --share} and {@code merge}. */
package dev.heddle.cli.distribution;
