/** One search on several machines, connected by Hazelcast. Packaged as a separate jar. */
package dev.heddle.join;
