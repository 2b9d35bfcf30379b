/** A shop whose prices come from well-known libraries, with their own threads, clocks and static state. */
package dev.heddle.examples.libraries;
