/** The smallest complete use of Heddle: two actors that exchange one message. */
package dev.heddle.examples.pingpong;
