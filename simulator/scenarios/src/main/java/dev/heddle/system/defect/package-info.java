/**
 * The known defects and limits of Akka Cluster and Pekko Cluster. The adapter records what the cluster does in a
 * {@code ClusterHistory}, and each {@code Recognizer} looks for the mechanism of one defect in it.
 */
package dev.heddle.system.defect;
