/**
 * A network of switches with a master controller and a standby, and two ways to keep reports of dead links that
 * arrive while the master crashes.
 */
package dev.heddle.examples.failover;
