/**
 * The interceptions of the language itself: instructions, field accesses, reflection, identity hashes, stack traces and
 * direct memory.
 */
package dev.heddle.jvm.lang;
