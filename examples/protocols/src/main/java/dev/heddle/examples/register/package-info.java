/** A replicated register with several protocols that tolerate progressively more faults. */
package dev.heddle.examples.register;
