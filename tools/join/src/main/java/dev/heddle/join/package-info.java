/** One search on several machines, connected by Hazelcast. Packed into a jar of its own. */
package dev.heddle.join;
