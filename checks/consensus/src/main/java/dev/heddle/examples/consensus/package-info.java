/** Adapters that let three Raft libraries replicate a list. See the README of this module. */
package dev.heddle.examples.consensus;
