/** The page that each search leaves: its finds, and what it has covered. */
package dev.heddle.runner.overview;
