/** The API's properties as invariants of the engine, and the states that they read. */
package dev.heddle.system.property;
