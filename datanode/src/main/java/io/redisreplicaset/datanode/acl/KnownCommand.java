package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A command as rules see it.
///
/// @param number its place among all commands, in the order of their names
/// @param name in lower case; that of a subcommand with its command: `config|get`
/// @param keyAccesses what it does with its keys, in the order in which it names them; the last holds for all behind it
public record KnownCommand(int number, String name, Set<Category> categories, List<KeyAccess> keyAccesses) {
    public KnownCommand {
        categories = Set.copyOf(categories);
        keyAccesses = List.copyOf(keyAccesses);
    }

    /// Whoever has not logged in yet may send it, so no rule can take it away.
    boolean isForEverybody() {
        return switch (name) {
            case "auth", "hello", "quit", "reset" -> true;
            default -> false;
        };
    }

    /// @param index counts the keys of the request
    public KeyAccess access(int index, Request request) {
        KeyAccess chosen = accessByOptions(request);
        if (chosen != null) {
            return chosen;
        }
        return keyAccesses.isEmpty()
                ? KeyAccess.READ_AND_WRITE
                : keyAccesses.get(Math.min(index, keyAccesses.size() - 1));
    }

    /// What a request does with its key where its options decide that; null for a command that always does the same.
    public @Nullable KeyAccess accessByOptions(Request request) {
        return switch (name) {
            case "set" -> repliesOldValue(request) ? KeyAccess.READ_AND_WRITE : KeyAccess.WRITE;
            case "bitfield" -> onlyReadsBits(request) ? KeyAccess.READ : KeyAccess.READ_AND_WRITE;
            default -> null;
        };
    }

    private static boolean repliesOldValue(Request request) {
        for (int i = 3; i < request.count(); i++) {
            if (request.is(i, "get")) {
                return true;
            }
        }
        return false;
    }

    private static boolean onlyReadsBits(Request request) {
        int i = 2;
        while (i < request.count()) {
            int left = request.count() - i - 1;
            if (request.is(i, "get") && left >= 2) {
                i += 3;
            } else if (request.is(i, "overflow") && left >= 1) {
                i += 2;
            } else {
                return false;
            }
        }
        return true;
    }

    /// The argument behind the last one that names a channel; the first one is argument 1.
    int channelsEnd(int argumentCount) {
        return switch (name) {
            case "publish", "spublish" -> 2;
            case "subscribe", "ssubscribe", "psubscribe" -> argumentCount;
            default -> 1;
        };
    }

    boolean namesPatternsOfChannels() {
        return name.equals("psubscribe");
    }
}
