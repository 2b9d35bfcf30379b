/** The API's properties as engine invariants, and the states that they read. */
package dev.heddle.system.property;
