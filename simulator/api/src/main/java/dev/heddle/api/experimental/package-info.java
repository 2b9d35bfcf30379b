/** Types outside of the stable API, which any release may change or remove. */
@NullMarked
package dev.heddle.api.experimental;

import org.jspecify.annotations.NullMarked;
