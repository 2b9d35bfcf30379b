/** The first scenario of a project, which {@code heddle init} derives from the project's sources. */
package dev.heddle.cli.init;
