/** Types outside of the stable API, which any release may change or remove. */
package dev.heddle.api.experimental;
