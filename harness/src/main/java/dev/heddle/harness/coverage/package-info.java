/** The limitations of a passing search: the code that it reached, its caveats, and possible leaks. */
package dev.heddle.harness.coverage;
