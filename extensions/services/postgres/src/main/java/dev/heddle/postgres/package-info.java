/**
 * A real PostgreSQL server in lockstep: its installation, its data, its wire protocol, and the queries that properties
 * run.
 */
package dev.heddle.postgres;
