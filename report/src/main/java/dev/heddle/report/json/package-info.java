/** Writes and reads JSON. No other package of the reports or the tools uses the JSON library. */
package dev.heddle.report.json;
