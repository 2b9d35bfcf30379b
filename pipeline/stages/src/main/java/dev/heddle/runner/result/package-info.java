/**
 * The result that every way in reads, its file, and the sum of several results. All of it is plain data: nothing here
 * loads or runs the code under test.
 */
package dev.heddle.runner.result;
