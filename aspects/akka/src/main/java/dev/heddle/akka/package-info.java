/**
 * The adapter between Akka and the engine. Its entry point is the {@link dev.heddle.akka.ActorPlugin}.
 *
 * <p>It shares a class loader with the Akka under test. Aspects on Akka call the classes named {@code …Advice}, and add
 * the {@code Controlled…} interfaces to Akka's classes, through which the adapter reaches its state.
 */
package dev.heddle.akka;
