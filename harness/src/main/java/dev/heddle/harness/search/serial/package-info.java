/**
 * The part of the sweep that needs no property: it overlaps a scenario's listed requests, makes them fail, and compares
 * each outcome with those of serial runs. Start reading at {@link dev.heddle.harness.search.serial.ListSweep}.
 */
package dev.heddle.harness.search.serial;
