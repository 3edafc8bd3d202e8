package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.resp.RespValue;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks the writes to one JSON array, as [History] does for a list, and to one Bloom filter. A small filter has false
/// positives at any error rate, so only its count reveals a write that was applied twice.
final class ExtendedHistory {
    static final String ARRAY = "json-history";
    static final String FILTER = "bloom-history";

    private static final Pattern ELEMENT = Pattern.compile("\"(\\w+)\"");

    private final boolean promisesDurability;
    private final History array;
    private final List<String> acknowledgedItems = new ArrayList<>();
    private final List<String> sentItems = new ArrayList<>();
    private long minCount;

    ExtendedHistory(boolean promisesDurability) {
        this.promisesDurability = promisesDurability;
        this.array = new History(promisesDurability);
    }

    boolean promisesDurability() {
        return promisesDurability;
    }

    History array() {
        return array;
    }

    String newItem() {
        sentItems.add("i" + sentItems.size());
        return sentItems.getLast();
    }

    void added(String item, boolean wasNew) {
        if (promisesDurability) {
            acknowledgedItems.add(item);
            minCount += wasNew ? 1 : 0;
        }
    }

    /// Checks both keys on the master of a set that has converged.
    ///
    /// @return false if the master has not answered
    boolean verify(Probe probe, SimCluster cluster) {
        InetSocketAddress master = cluster.master().address(Pod.MASTER_PORT);
        return verifyArray(probe, master) && verifyFilter(probe, master);
    }

    private boolean verifyArray(Probe probe, InetSocketAddress master) {
        long floor = array.floor();
        RespValue reply = probe.ask(master, "JSON.GET", ARRAY);
        if (reply instanceof RespValue.Failure) {
            return false;
        }
        array.verify(
                floor,
                ELEMENT.matcher(reply.asText())
                        .results()
                        .map(found -> found.group(1))
                        .toList());
        return true;
    }

    /// The count is read first, so that a write in flight can only add to the items that are found.
    private boolean verifyFilter(Probe probe, InetSocketAddress master) {
        List<String> required = List.copyOf(acknowledgedItems);
        long floor = minCount;
        if (!(probe.ask(master, "BF.CARD", FILTER) instanceof RespValue.Int(long count))) {
            return false;
        }
        List<String> asked = sentItems.isEmpty() ? List.of("none") : List.copyOf(sentItems);
        RespValue reply = probe.ask(
                master,
                Stream.concat(Stream.of("BF.MEXISTS", FILTER), asked.stream()).toArray(String[]::new));
        if (reply instanceof RespValue.Failure) {
            return false;
        }
        List<Boolean> flags = flags(reply);
        Set<String> present = IntStream.range(0, asked.size())
                .filter(flags::get)
                .mapToObj(asked::get)
                .collect(Collectors.toSet());
        List<String> lost =
                required.stream().filter(item -> !present.contains(item)).toList();
        if (!lost.isEmpty()) {
            throw new AssertionError("lost write: the filter lacks " + lost);
        }
        if (count < floor || (promisesDurability && count > present.size())) {
            throw new AssertionError("the filter counts " + count + " items, but contains " + present);
        }
        return true;
    }

    static List<Boolean> flags(RespValue reply) {
        return ((RespValue.Sequence) reply)
                .elements().stream().map(new RespValue.Int(1)::equals).toList();
    }
}
