package dev.heddle.akka.process;

import akka.actor.ActorPath;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rule that assigns each message of an actor system to one of the receiver's {@link InboundLanes}. Two messages
 * get different lanes only if Artery can reorder them.
 *
 * <p>Artery hashes the recipient in the header. For an actor selection, that is the root actor, so selections share a
 * lane. It need not be the lane of the selected actor.
 */
final class LaneChoice {
    private static final String USER = "/user";

    private final boolean hasSeveralOutboundLanes;
    private final boolean hasLargeDestinations;
    private final Predicate<ActorPath> isLargeDestination;

    LaneChoice(RemotingSettings sender) {
        hasSeveralOutboundLanes = sender.hasSeveralOutboundLanes();
        hasLargeDestinations = sender.hasLargeDestinations();
        isLargeDestination = sender.largeDestinations();
    }

    /**
     * Returns the name of a message's lane, relative to the receiving node, or nothing if the message must follow all
     * earlier ones.
     */
    Optional<String> laneOf(ActorPath recipient, Route route, boolean hasSeveralInboundLanes) {
        if (route != Route.ORDINARY && route != Route.USER_SELECTION) {
            return Optional.empty();
        }
        String path = recipient.toStringWithoutAddress();
        if (route == Route.ORDINARY && !(path + "/").startsWith(USER + "/")) {
            return Optional.empty();
        }
        if (isLargeDestination.test(recipient)) {
            return Optional.of("/large-message-lane");
        }
        if (!hasSeveralInboundLanes && !hasSeveralOutboundLanes) {
            // Only the stream for large messages can run beside the single lane.
            return hasLargeDestinations ? Optional.of("/ordinary-lane") : Optional.empty();
        }
        return Optional.of(route == Route.USER_SELECTION ? "/selection-lane" : path.substring(USER.length()));
    }
}
