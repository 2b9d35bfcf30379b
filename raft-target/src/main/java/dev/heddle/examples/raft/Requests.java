package dev.heddle.examples.raft;

import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.ClientRead;
import dev.heddle.raft.client.TransferLeadership;
import dev.heddle.raft.log.ClientCommand;
import java.util.List;

/**
 * A parser that turns the text of a client request into a message.
 *
 * <p>{@code once X} sends the command {@code X} in its own session, named after {@code X}, so that a retry is not
 * applied again.
 */
final class Requests {
    static final String ONCE = "once ";
    static final String READ = "read";

    private static final String FORMS = "append WORD, read, put KEY VALUE, cas KEY OLD NEW, delete KEY, get KEY,"
            + " 'once ' before any of these commands, members NODE…, transfer NODE";

    private Requests() {}

    /** Returns the message for a request. */
    static Object message(String text) {
        if (text.startsWith(ONCE)) {
            String command = text.substring(ONCE.length());
            if (isCommand(command)) {
                return new ClientCommand(command.replace(' ', '-'), 1, command);
            }
        } else if (isCommand(text)) {
            return new ClientCommand(text);
        }
        String[] words = text.split(" ");
        return switch (words[0] + "/" + Math.min(words.length, 2)) {
            case "read/1" -> new ClientRead(text);
            case "get/2" -> new ClientRead(text);
            case "members/2" -> new ChangeMembership(List.of(words).subList(1, words.length));
            case "transfer/2" -> new TransferLeadership(words[1]);
            default -> throw new IllegalArgumentException(
                    "unknown request '" + text + "' (known requests: " + FORMS + ")");
        };
    }

    private static boolean isCommand(String text) {
        int spaces = 0;
        for (int at = text.indexOf(' '); at >= 0; at = text.indexOf(' ', at + 1)) {
            spaces++;
        }
        return !text.endsWith(" ") && !text.contains("  ") && switch (spaces) {
            case 1 -> text.startsWith("append ") || text.startsWith("delete ");
            case 2 -> text.startsWith("put ");
            case 3 -> text.startsWith("cas ");
            default -> false;
        };
    }
}
