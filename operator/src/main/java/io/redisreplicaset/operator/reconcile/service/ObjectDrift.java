package io.redisreplicaset.operator.reconcile.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.redisreplicaset.operator.text.Digests;
import java.util.Map;

/// Detects drift between a Kubernetes object and its desired state. Pure.
///
/// Two checks are needed. The hash of the last applied state detects changes to the desired state, including removed
/// fields. A subset comparison detects changes to the live object, ignoring fields that the API server added.
final class ObjectDrift {
    private static final int HEX_DIGITS = 16;

    private ObjectDrift() {}

    /// Hashes the JSON of the desired state.
    static String hash(String json) {
        return Digests.sha256(json).substring(0, HEX_DIGITS);
    }

    /// Whether `actual` contains every desired field with the same value. List elements are compared in order.
    static boolean isSubset(JsonNode wanted, JsonNode actual) {
        if (wanted.isObject()) {
            for (Map.Entry<String, JsonNode> field : wanted.properties()) {
                JsonNode value = actual.path(field.getKey());
                boolean isNothing =
                        field.getValue().isEmpty() && field.getValue().isContainerNode();
                if (!(isNothing && value.isMissingNode()) && !isSubset(field.getValue(), value)) {
                    return false;
                }
            }
            return actual.isObject();
        }
        if (wanted.isArray()) {
            if (!actual.isArray() || actual.size() != wanted.size()) {
                return false;
            }
            for (int i = 0; i < wanted.size(); i++) {
                if (!isSubset(wanted.get(i), actual.get(i))) {
                    return false;
                }
            }
            return true;
        }
        return wanted.equals(actual);
    }
}
