/** The advice that gives Zonky's embedded PostgreSQL a simulated server. */
package dev.heddle.libraries.zonky;
