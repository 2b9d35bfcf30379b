package dev.heddle.examples.cluster;

/** Marker for remote messages and persisted events, which {@code application.conf} binds to a serializer. */
public interface TheatreMessage {}
