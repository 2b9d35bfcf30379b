/** Servers that an application starts on its own machine, as it would with Docker. */
package dev.heddle.system.container;
