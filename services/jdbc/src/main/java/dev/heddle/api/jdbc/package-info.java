/** An embedded H2 as a service of a scenario. */
@NullMarked
package dev.heddle.api.jdbc;

import org.jspecify.annotations.NullMarked;
