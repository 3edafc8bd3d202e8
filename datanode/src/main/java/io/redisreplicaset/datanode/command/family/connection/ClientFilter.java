package io.redisreplicaset.datanode.command.family.connection;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientLine;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// The filters of CLIENT LIST and CLIENT KILL. A client must match all of them.
final class ClientFilter implements Predicate<Client> {
    /// Bounds the work per client.
    private static final int MAX_FILTERS = 1024;

    private static final String NEGATION = "not-";

    /// The letters of Valkey's `flags` field. Those that this server never shows match no client.
    private static final String KNOWN_FLAGS = "OSMPxbtRBdcuAUreTIiEN";

    private static final Set<String> NOT_NEGATABLE = Set.of("maxage", "idle");

    private final Invocation in;
    private final boolean isKill;
    private final List<Predicate<Client>> conditions = new ArrayList<>();
    private boolean skipsCaller;

    /// The index of the next argument to parse.
    private int next = 2;

    private ClientFilter(Invocation in, boolean isKill) {
        this.in = in;
        this.isKill = isKill;
        this.skipsCaller = isKill;
        while (next < in.count()) {
            parseFilter();
        }
    }

    /// Parses the filters of CLIENT LIST.
    ///
    /// @throws ErrorReply a filter is invalid
    static ClientFilter ofList(Invocation in) {
        return new ClientFilter(in, false);
    }

    /// Parses the filters of CLIENT KILL.
    ///
    /// @throws ErrorReply a filter is invalid
    static ClientFilter ofKill(Invocation in) {
        return new ClientFilter(in, true);
    }

    @Override
    public boolean test(Client client) {
        return !(skipsCaller && client.equals(in.client()))
                && conditions.stream().allMatch(each -> each.test(client));
    }

    private void parseFilter() {
        String name = Ascii.lowerCase(in.text(next++));
        if (next == in.count()) {
            throw ErrorReply.syntax();
        }
        if (conditions.size() == MAX_FILTERS) {
            throw new ErrorReply("ERR at most " + MAX_FILTERS + " filters are allowed");
        }
        if (name.equals("skipme")) {
            skipsCaller = isYes(next++);
        } else if (name.startsWith(NEGATION) && !NOT_NEGATABLE.contains(name.substring(NEGATION.length()))) {
            conditions.add(condition(name.substring(NEGATION.length())).negate());
        } else {
            conditions.add(condition(name));
        }
    }

    private Predicate<Client> condition(String name) {
        int at = next++;
        String value = in.text(at);
        return switch (name) {
            case "id" -> ofIds(at);
            case "type" -> ofType(value);
            case "user" -> ofUser(at);
            case "db" -> ofDatabase(at);
            case "flags" -> ofFlags(value);
            case "addr" -> ofText(client -> client.connection().remoteAddress(), value);
            case "laddr" -> ofText(client -> client.connection().localAddress(), value);
            case "ip" -> ofText(client -> client.connection().remoteHost(), value);
            case "name" -> ofText(Client::name, value);
            case "lib-name" -> ofText(Client::libraryName, value);
            case "lib-ver" -> ofText(Client::libraryVersion, value);
            case "maxage" -> olderThan(Client::createdMillis, name, at);
            case "idle" -> olderThan(Client::lastInteractionMillis, name, at);
            default -> throw ErrorReply.syntax();
        };
    }

    /// Parses a list of ids, which ends where the next filter begins.
    private Predicate<Client> ofIds(int first) {
        LongStream.Builder ids = LongStream.builder().add(id(first));
        // A filter needs a value, so CLIENT LIST reports a last word that is no number as an invalid id.
        while (next < in.count() && (in.request().isLong(next) || (!isKill && next == in.count() - 1))) {
            ids.add(id(next++));
        }
        long[] sorted = ids.build().sorted().toArray();
        return client -> Arrays.binarySearch(sorted, client.id()) >= 0;
    }

    private long id(int at) {
        return isKill
                ? in.longArgument(at, 1, Long.MAX_VALUE, "ERR client-id should be greater than 0")
                : in.longArgument(at, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Invalid client ID");
    }

    private static Predicate<Client> ofType(String type) {
        return switch (Ascii.lowerCase(type)) {
            case "normal" ->
                client -> client.kind() == Client.Kind.NORMAL
                        && client.subscriptions().count() == 0;
            case "master", "primary" -> Client::isUpstream;
            case "replica", "slave" -> Client::isReplica;
            case "pubsub" ->
                client -> client.kind() == Client.Kind.NORMAL
                        && client.subscriptions().count() > 0;
            default -> throw new ErrorReply("ERR Unknown client type '" + type + "'");
        };
    }

    private Predicate<Client> ofUser(int at) {
        User user = in.node().access().users().find(RuleText.of(in.bytes(at)));
        if (user == null) {
            throw new ErrorReply("ERR No such user '" + in.text(at) + "'");
        }
        return client -> client.user() == user;
    }

    private Predicate<Client> ofDatabase(int at) {
        long index = integer("DB", at);
        int last = in.node().keyspace().databaseCount() - 1;
        if (index < 0 || index > last) {
            throw new ErrorReply("ERR DB number should be between 0 and " + last);
        }
        return client -> client.database() == index;
    }

    private static Predicate<Client> ofFlags(String letters) {
        int[] wanted = letters.chars().distinct().toArray();
        if (wanted.length == 0 || !hasAll(KNOWN_FLAGS, wanted)) {
            throw new ErrorReply("ERR Unknown flags found in the provided filter: " + letters);
        }
        return client -> hasAll(ClientLine.flags(client), wanted);
    }

    private static boolean hasAll(String flags, int[] wanted) {
        return Arrays.stream(wanted).allMatch(flag -> flags.indexOf(flag) >= 0);
    }

    /// An empty value matches no client, so that `CLIENT KILL NAME ""` does not close all unnamed ones.
    private static Predicate<Client> ofText(Function<Client, String> field, String value) {
        return client -> !value.isEmpty() && field.apply(client).equals(value);
    }

    private Predicate<Client> olderThan(ToLongFunction<Client> sinceMillis, String name, int at) {
        long seconds = integer(name, at);
        if (seconds <= 0) {
            throw new ErrorReply("ERR " + name + " should be greater than 0");
        }
        return client -> (in.nowMillis() - sinceMillis.applyAsLong(client)) / 1000 >= seconds;
    }

    private long integer(String name, int at) {
        return in.longArgument(
                at, Long.MIN_VALUE, Long.MAX_VALUE, "ERR " + name + " is not an integer or out of range");
    }

    private boolean isYes(int at) {
        if (!in.is(at, "yes") && !in.is(at, "no")) {
            throw ErrorReply.syntax();
        }
        return in.is(at, "yes");
    }
}
