/** A scenario's method and its description, in the terms of the engine. */
package dev.heddle.system.definition;
