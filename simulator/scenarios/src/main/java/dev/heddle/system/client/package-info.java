/** Clients written as code: their sessions, and the built-in HTTP client. */
package dev.heddle.system.client;
