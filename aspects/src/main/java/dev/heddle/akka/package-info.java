/**
 * The adapter between Akka and the engine.
 *
 * <p>It shares a class loader with the Akka under test. Aspects on Akka call {@link dev.heddle.akka.Advice}. They add
 * the {@code Controlled…} interfaces declared here to Akka's classes, through which this package reaches its state. The
 * engine uses this package through {@link dev.heddle.akka.AkkaTarget}.
 */
package dev.heddle.akka;
