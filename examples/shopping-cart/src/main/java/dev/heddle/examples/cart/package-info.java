/** An event-sourced shopping cart with three common persistence mistakes. */
package dev.heddle.examples.cart;
