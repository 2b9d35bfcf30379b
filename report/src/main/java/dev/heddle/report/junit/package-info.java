/** Results in JUnit's XML, which CI servers read. */
package dev.heddle.report.junit;
