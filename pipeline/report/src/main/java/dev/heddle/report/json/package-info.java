/** Writes and reads JSON. No other report or tool package uses the JSON library. */
package dev.heddle.report.json;
