/** The part of the API that needs Akka: actor nodes, clusters, and references. */
@NullMarked
package dev.heddle.api.akka;

import org.jspecify.annotations.NullMarked;
