package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.text.Ascii;

/// A command of the history that failed here, although the node that it comes from could run it.
///
/// @param name in lower case, such as `incr` or `client|kill`
/// @param error the reply that it would have got, without its leading `-`
public record UnappliedCommand(String name, String error) {
    /// What follows in an error about an unknown command: keys and values, which are for nobody's log or Event.
    private static final String ARGUMENTS = ", with args beginning with:";

    public UnappliedCommand {
        name = Ascii.lowerCase(name);
    }

    /// A message to subscribers, and no data: this node holds all that its upstream holds without it.
    public boolean isMessage() {
        return name.equals("publish") || name.equals("spublish");
    }

    /// Goes on after "this node".
    public String inWords() {
        int end = error.indexOf(ARGUMENTS);
        String reason = end < 0 ? error : error.substring(0, end);
        return "could not apply '" + name + "' of its master: "
                + (reason.startsWith("ERR ") ? reason.substring("ERR ".length()) : reason);
    }
}
