/** A real PostgreSQL as a service of a scenario. */
package dev.heddle.api.postgres;
