/** The accesses to memory that conflict with each other. Knows nothing about threads. */
package dev.heddle.jvm.race;
