/** Calls from a node to simulated services, as events of the engine. */
package dev.heddle.system.service;
