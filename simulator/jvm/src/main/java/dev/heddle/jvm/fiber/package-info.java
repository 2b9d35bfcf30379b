/** Threads as continuations, and the private parts of {@link java.lang.Thread} that this takes. */
@NullMarked
package dev.heddle.jvm.fiber;

import org.jspecify.annotations.NullMarked;
