/**
 * The simulated JVM. It runs the JDK's real classes, and controls only which thread runs and what time it is. It knows
 * nothing about actors.
 *
 * <p>The intercepted calls are in {@code lang}, {@code concurrent}, {@code io} and {@code machine}. They depend on the
 * model in the other packages, and never the other way round. {@code DependencyTest} lists all packages in order.
 */
package dev.heddle.jvm;
