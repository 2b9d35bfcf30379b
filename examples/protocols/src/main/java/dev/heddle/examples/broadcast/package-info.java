/** Reliable broadcast: a word that one correct node delivers is delivered by all correct nodes. */
package dev.heddle.examples.broadcast;
