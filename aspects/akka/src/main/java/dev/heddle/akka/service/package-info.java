/** Calls from a node to the simulated database. */
package dev.heddle.akka.service;
