/** An embedded H2 database as a scenario service. */
@NullMarked
package dev.heddle.api.jdbc;

import org.jspecify.annotations.NullMarked;
