/** The part of the API that needs Akka: nodes that are actors, clusters, and references. */
@NullMarked
package dev.heddle.api.akka;

import org.jspecify.annotations.NullMarked;
