/**
 * A network of switches with a master controller and a standby, and two ways to keep reports of dead links that
 * arrive during a master crash.
 */
package dev.heddle.examples.failover;
