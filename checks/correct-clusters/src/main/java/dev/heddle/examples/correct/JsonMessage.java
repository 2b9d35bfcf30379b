package dev.heddle.examples.correct;

/** The marker of the messages, events and states that Jackson serializes. */
public interface JsonMessage {}
