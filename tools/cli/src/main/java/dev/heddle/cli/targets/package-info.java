/** The bundled targets. */
package dev.heddle.cli.targets;
