/** Small applications whose bugs Heddle once missed or misreported, and their regression tests. */
package dev.heddle.cases;
