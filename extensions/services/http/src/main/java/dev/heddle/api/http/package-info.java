/** Simulated HTTP servers that the application calls. */
package dev.heddle.api.http;
