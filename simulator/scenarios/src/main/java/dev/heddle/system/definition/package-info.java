/** A scenario's method and its description, in the engine's terms. */
package dev.heddle.system.definition;
