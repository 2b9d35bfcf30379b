/** The files of a node. */
package dev.heddle.jvm.files;
