/** The client requests that are not log commands, and the replies to all requests. */
package dev.heddle.raft.client;
