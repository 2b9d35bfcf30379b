/**
 * Class loading: a {@link dev.heddle.loading.TargetClassPath} holds the classes under test and their Akka or Pekko,
 * woven as they load.
 *
 * <p>This package is defined by the application loader, which may not see the Akka under test, so it must not use types
 * from Akka, Scala, {@code dev.heddle.akka}, {@code dev.heddle.api} or {@code dev.heddle.aspects}. To weave more
 * classes, name them in the advice's {@link dev.heddle.loading.Advises} annotation; to move a package between the
 * loaders, change {@link dev.heddle.loading.Origin}.
 */
package dev.heddle.loading;
