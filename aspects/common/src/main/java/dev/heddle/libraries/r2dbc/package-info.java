/** A stand-in for PostgreSQL's R2DBC driver, on the JDBC sessions of the scenario's database. */
package dev.heddle.libraries.r2dbc;
