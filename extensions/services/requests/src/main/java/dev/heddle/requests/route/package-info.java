/** Finds the HTTP routes in sources, if their whole path is certain. */
package dev.heddle.requests.route;
