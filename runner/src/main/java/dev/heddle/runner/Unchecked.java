package dev.heddle.runner;

import java.util.List;

/**
 * The properties and behavior that a search never exercised.
 *
 * @param clauses a description of each gap
 * @param everything true if the search could not find anything but an exception
 */
public record Unchecked(List<String> clauses, boolean everything) {}
