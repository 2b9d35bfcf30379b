/** Results in JUnit XML format, which CI servers read. */
package dev.heddle.report.junit;
