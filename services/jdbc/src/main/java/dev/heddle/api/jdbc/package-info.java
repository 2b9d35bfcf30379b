/** An embedded H2 as a service of a scenario. */
package dev.heddle.api.jdbc;
