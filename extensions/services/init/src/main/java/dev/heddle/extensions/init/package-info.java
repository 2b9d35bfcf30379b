/** A project's first scenario, which {@code heddle init} derives from the project's sources. */
package dev.heddle.extensions.init;
