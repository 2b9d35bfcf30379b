/** The verdict on one execution under load. */
package dev.heddle.services.load.verdict;
