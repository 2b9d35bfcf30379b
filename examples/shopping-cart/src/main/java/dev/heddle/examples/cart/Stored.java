package dev.heddle.examples.cart;

/** Marker for classes that are persisted as JSON; see {@code application.conf}. */
interface Stored {}
