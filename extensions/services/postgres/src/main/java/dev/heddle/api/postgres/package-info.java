/** A real PostgreSQL server as a scenario service. */
package dev.heddle.api.postgres;
