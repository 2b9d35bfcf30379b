/**
 * The state that the actor systems of all processes share. Each classpath has its own copy of the actor library, so
 * the processes exchange only strings, bytes and the types of this package.
 */
package dev.heddle.system.cluster;
