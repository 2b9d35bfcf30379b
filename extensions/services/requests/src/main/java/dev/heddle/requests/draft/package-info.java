/** A request file in the making, and the steps that make its requests work in order. */
package dev.heddle.requests.draft;
