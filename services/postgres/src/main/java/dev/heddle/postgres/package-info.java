/** A real PostgreSQL in lockstep: its installation, its data, its wire protocol, and the queries of properties. */
package dev.heddle.postgres;
