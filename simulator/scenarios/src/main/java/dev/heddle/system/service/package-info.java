/** Calls from a node to simulated services, as engine events. */
package dev.heddle.system.service;
