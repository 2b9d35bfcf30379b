/** Calls from a node to the simulated database and to stand-ins for other services. */
package dev.heddle.akka.service;
