/** Orders that are charged after a risk review and can be cancelled at any time. */
package dev.heddle.examples.orders;
