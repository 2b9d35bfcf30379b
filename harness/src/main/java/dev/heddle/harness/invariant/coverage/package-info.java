/** The limitations of a passing search: the code that it reached, and its caveats. */
package dev.heddle.harness.invariant.coverage;
