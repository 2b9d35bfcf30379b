/** The scoreboard, which measures how quickly the search finds known bugs. It uses only Heddle's command line. */
package dev.heddle.scoreboard;
