/** The verdict on one execution under load. */
package dev.heddle.extensions.load.verdict;
