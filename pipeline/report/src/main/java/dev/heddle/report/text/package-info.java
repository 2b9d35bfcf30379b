/** The layout of text for terminals and build logs. */
package dev.heddle.report.text;
