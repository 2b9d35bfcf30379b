/** The scenario that tests the bundled Raft. The Raft implementation itself does not depend on Heddle. */
package dev.heddle.examples.raft;
