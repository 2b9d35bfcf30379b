/** Conflicting memory accesses. This package knows nothing about threads. */
package dev.heddle.jvm.race;
