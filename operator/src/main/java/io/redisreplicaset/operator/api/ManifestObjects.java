package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// Splits a YAML or JSON file into Kubernetes objects: one for each non-empty document or list item.
final class ManifestObjects {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String LIST = "List";
    private static final ObjectReader JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build()
            .readerFor(JsonNode.class);

    private ManifestObjects() {}

    static List<JsonNode> read(String text) throws ManifestException {
        return documents(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).stream()
                .filter(document -> !document.isNull())
                .flatMap(ManifestObjects::objects)
                .toList();
    }

    /// Tries JSON first, because YAML has neither concatenated objects nor all of JSON's escapes.
    private static List<JsonNode> documents(String text) throws ManifestException {
        if (text.stripLeading().startsWith("{")) {
            try (MappingIterator<JsonNode> values = JSON.readValues(text)) {
                return values.readAll();
            } catch (IOException _) {
                // YAML in flow style also starts with a brace.
            }
        }
        return YamlReader.documents(text);
    }

    private static Stream<JsonNode> objects(JsonNode document) {
        String kind = document.path("kind").asText();
        JsonNode items = document.path("items");
        if (!kind.endsWith(LIST) || !items.isArray()) {
            return Stream.of(document);
        }
        // The items of a typed list, such as a SecretList, may omit their type.
        String itemKind = kind.substring(0, kind.length() - LIST.length());
        for (JsonNode item : items) {
            if (!itemKind.isEmpty()
                    && item instanceof ObjectNode fields
                    && !item.has("kind")
                    && !item.has("apiVersion")) {
                fields.put("kind", itemKind).set("apiVersion", document.get("apiVersion"));
            }
        }
        return items.valueStream();
    }
}
