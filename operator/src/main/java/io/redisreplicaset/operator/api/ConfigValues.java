package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Converts the values of `spec.config` to the text of redis.conf. A string that Redis understands is never changed.
final class ConfigValues {
    /// The directive for which `off` means 0. YAML reads an unquoted `off` as false, and older data nodes refuse the
    /// word.
    private static final String DISK_BACKLOG = "repl-backlog-disk-size";

    /// The directives that take numbers of bytes. A test compares them with the data node's table.
    static final Set<String> SIZES = Set.of(
            "active-defrag-ignore-bytes",
            "auto-aof-rewrite-min-size",
            "client-output-buffer-limit",
            "client-query-buffer-limit",
            "dir-max-size",
            "hash-max-listpack-value",
            "hash-max-ziplist-value",
            "hll-sparse-max-bytes",
            "loading-process-events-interval-bytes",
            "maxmemory",
            "maxmemory-clients",
            "proto-max-bulk-len",
            DISK_BACKLOG,
            "repl-backlog-size",
            "replica-full-sync-buffer-limit",
            "slowlog-entry-max-string-len",
            "stream-node-max-bytes",
            "zset-max-listpack-value",
            "zset-max-ziplist-value");

    /// Sizes that Redis parses itself. `100m` is 100 million bytes in Redis, but 0.1 bytes in Kubernetes.
    private static final Pattern REDIS_SIZE = Pattern.compile("[0-9]+([kmg]?b?)", Pattern.CASE_INSENSITIVE);

    /// Matches a whitespace-delimited Kubernetes quantity with no sign and no fractional suffix such as `m`.
    private static final Pattern QUANTITY =
            Pattern.compile("(?<!\\S)([0-9]+(\\.[0-9]+)?)([KMGTPE]i|[kMGTPE]|[eE]\\+?[0-9]{1,2})(?!\\S)");

    /// A size in Redis's binary units that Redis refuses: with a fraction, or in `tb`.
    private static final Pattern BINARY_SIZE =
            Pattern.compile("(?<!\\S)([0-9]+\\.[0-9]+|[0-9]+(?=t))([kmgt])b(?!\\S)", Pattern.CASE_INSENSITIVE);

    private ConfigValues() {}

    /// Converts each scalar value to a string. Maps and lists are left for the deserializer to reject.
    static void convert(ObjectNode config) {
        config.properties().forEach(entry -> entry.setValue(converted(entry.getKey(), entry.getValue())));
    }

    private static JsonNode converted(String directive, JsonNode value) {
        if (directive.equals(DISK_BACKLOG) && value.asText().matches("(?i)off|no|false")) {
            return new TextNode("0");
        }
        if (value.isBoolean()) {
            return new TextNode(value.booleanValue() ? "yes" : "no");
        }
        if (value.isNumber() && Double.isFinite(value.doubleValue())) {
            return new TextNode(value.decimalValue().stripTrailingZeros().toPlainString());
        }
        if (value.isTextual() && SIZES.contains(directive)) {
            String quantities = BINARY_SIZE
                    .matcher(value.textValue())
                    .replaceAll(size -> size.group(1) + size.group(2).toUpperCase(Locale.ROOT) + "i");
            return new TextNode(QUANTITY.matcher(quantities).replaceAll(word -> bytes(word.group())));
        }
        return value;
    }

    /// Converts a Kubernetes quantity to bytes; a size in Redis syntax is returned unchanged. Fractions round up,
    /// as in Kubernetes, because Redis reads 0 as "no limit".
    private static String bytes(String quantity) {
        return REDIS_SIZE.matcher(quantity).matches()
                ? quantity
                : new Quantity(quantity)
                        .getNumericalAmount()
                        .setScale(0, RoundingMode.CEILING)
                        .toPlainString();
    }
}
