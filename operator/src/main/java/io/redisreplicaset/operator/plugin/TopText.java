package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.plugin.BigKeyProbe.BigKey;
import io.redisreplicaset.operator.plugin.BigKeyProbe.Bin;
import io.redisreplicaset.operator.plugin.BigKeyProbe.Sizes;
import io.redisreplicaset.operator.plugin.TrafficProbe.HotKey;
import io.redisreplicaset.operator.plugin.TrafficProbe.Traffic;
import io.redisreplicaset.operator.text.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables of `kubectl rrs top`, each merged from all data nodes. The key is the last column, because its width in a
/// terminal is unknown. Pure.
final class TopText {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    /// The columns of the length table. Each ends at 32 times the end of the previous one.
    private static final List<String> LENGTHS = List.of("<32", "<1K", "<32K", "<1M", "<32M", ">=32M");

    private static final int BITS_PER_LENGTH = 5;

    private TopText() {}

    static List<String> traffic(List<Traffic> nodes, boolean hasSlots, int count) {
        List<String> lines = new ArrayList<>();
        lines.addAll(section(
                "Hot keys by CPU",
                List.of("CPU", "SHARE", "NODE", "KEY"),
                hotKeys(nodes, Traffic::byCpu, TopText::cpu, count)));
        lines.addAll(section(
                "Hot keys by network",
                List.of("TRAFFIC", "SHARE", "NODE", "KEY"),
                hotKeys(nodes, Traffic::byBytes, TopText::rate, count)));
        if (hasSlots) {
            lines.addAll(section(
                    "Busy slots",
                    List.of("SLOT", "CPU", "IN", "OUT", "KEYS", "NODE"),
                    nodes.stream()
                            .flatMap(node -> node.slots().stream())
                            .sorted(TrafficProbe.busiestFirst())
                            .limit(count)
                            .map(slot -> List.of(
                                    String.valueOf(slot.slot()),
                                    cpu(slot.micros()),
                                    rate(slot.bytesIn()),
                                    rate(slot.bytesOut()),
                                    String.valueOf(slot.keys()),
                                    slot.node()))));
        }
        return lines;
    }

    private static Stream<List<String>> hotKeys(
            List<Traffic> nodes, Function<Traffic, List<HotKey>> list, DoubleFunction<String> amount, int count) {
        return nodes.stream()
                .flatMap(node -> list.apply(node).stream())
                .sorted(Comparator.comparingDouble(HotKey::perSecond).reversed())
                .limit(count)
                .map(key -> List.of(amount.apply(key.perSecond()), percent(key.share()), key.node(), key.key()));
    }

    static List<String> sizes(List<Sizes> nodes, int count) {
        List<String> lines = new ArrayList<>(section(
                "Big keys",
                List.of("MEMORY", "TYPE", "LENGTH", "DB", "NODE", "KEY"),
                nodes.stream()
                        .flatMap(node -> node.biggest().stream())
                        .sorted(Comparator.comparingLong(BigKey::bytes).reversed())
                        .limit(count)
                        .map(key -> List.of(
                                bytes((double) key.bytes()),
                                key.type(),
                                key.length().isPresent()
                                        ? String.valueOf(key.length().getAsLong())
                                        : "",
                                String.valueOf(key.database()),
                                key.node(),
                                key.key()))));
        Map<String, List<Bin>> byType = nodes.stream()
                .flatMap(node -> node.bins().stream())
                .collect(Collectors.groupingBy(Bin::type, TreeMap::new, Collectors.toList()));
        if (!byType.isEmpty()) {
            lines.addAll(section(
                    "Keys by length (bytes of a string, elements otherwise)",
                    Stream.concat(Stream.of("TYPE"), LENGTHS.stream()).toList(),
                    byType.entrySet().stream().map(type -> lengthRow(type.getKey(), type.getValue()))));
        }
        return lines;
    }

    private static List<String> lengthRow(String type, List<Bin> bins) {
        long[] keys = new long[LENGTHS.size()];
        for (Bin bin : bins) {
            int log2 = Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bin.minLength()));
            keys[Math.min(log2 / BITS_PER_LENGTH, keys.length - 1)] += bin.keys();
        }
        return Stream.concat(Stream.of(type), Arrays.stream(keys).mapToObj(String::valueOf))
                .toList();
    }

    private static List<String> section(String title, List<String> header, Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        List<String> lines = new ArrayList<>(List.of("", all.isEmpty() ? title + ": none" : title));
        if (!all.isEmpty()) {
            lines.addAll(Table.lines(header, all));
        }
        return lines;
    }

    /// A share of the main thread's time.
    private static String cpu(double microsPerSecond) {
        return percent(microsPerSecond / 1e6);
    }

    private static String percent(double share) {
        return share > 0 && share < 0.001 ? "<0.1%" : String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }

    private static String rate(double bytesPerSecond) {
        return bytes(bytesPerSecond) + "/s";
    }

    private static String bytes(double bytes) {
        double shown = bytes;
        int unit = 0;
        for (; shown >= 1024 && unit < UNITS.size() - 1; unit++) {
            shown /= 1024;
        }
        return unit == 0
                ? (long) Math.ceil(shown) + " B"
                : String.format(Locale.ROOT, "%.1f %s", shown, UNITS.get(unit));
    }
}
