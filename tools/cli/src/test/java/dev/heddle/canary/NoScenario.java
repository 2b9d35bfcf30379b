package dev.heddle.canary;

/** A class that defines no scenario. */
public final class NoScenario {}
