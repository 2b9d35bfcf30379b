/** JDBC connections to an embedded database, with the simulated network in between. */
package dev.heddle.jdbc;
