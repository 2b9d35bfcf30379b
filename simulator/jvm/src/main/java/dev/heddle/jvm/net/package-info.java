/**
 * Simulated TCP behind the JDK's sockets, channels and selectors. Everything that is built on them runs unchanged,
 * such as Akka's {@code Tcp} extension and Netty.
 */
package dev.heddle.jvm.net;
