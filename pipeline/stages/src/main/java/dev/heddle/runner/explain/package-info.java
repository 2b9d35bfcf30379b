/** Stage 4, explain: turns a schedule into an explanation, a trace and a report page. */
package dev.heddle.runner.explain;
