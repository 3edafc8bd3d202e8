package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Converts YAML documents to JSON trees, and expands aliases and merge keys as kubectl does.
///
/// The structure comes from SnakeYAML's node graph, because Jackson's parser reads an alias as the anchor's name.
final class YamlReader {
    private static final int MAX_DEPTH = 200;

    /// Bounds what aliases add to one file: a few lines of nested aliases can expand to gigabytes.
    private static final int MAX_ALIASED_MIB = 4;

    /// The estimated size of a JSON node without its text.
    private static final int NODE_BYTES = 64;

    private static final Set<Tag> NUMBER_AND_BOOLEAN_TAGS = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL);
    private static final YAMLMapper MAPPER = new YAMLMapper();

    /// Nodes compare by identity, so only an alias leads to the same node twice.
    private final Set<Node> visited = new HashSet<>();

    private long aliasedBytes;

    private YamlReader() {}

    static List<JsonNode> documents(String yaml) throws ManifestException {
        LoaderOptions options = new LoaderOptions();
        options.setNestingDepthLimit(MAX_DEPTH);
        // The size of the expansion is bounded instead of the number of aliases.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        YamlReader reader = new YamlReader();
        List<JsonNode> documents = new ArrayList<>();
        try {
            for (Node document : new Yaml(options).composeAll(new StringReader(YamlTabs.toSpaces(yaml)))) {
                documents.add(reader.convert(document, 0));
            }
        } catch (MarkedYAMLException invalid) {
            String context = invalid.getContext() == null || invalid.getContextMark() == null
                    ? ""
                    : invalid.getContext() + " from line "
                            + (invalid.getContextMark().getLine() + 1) + ": ";
            throw new ManifestException(
                    invalid.getProblemMark(),
                    "YAML",
                    "an error: " + context + invalid.getProblem().replaceAll("\\R", " "));
        } catch (YAMLException | NumberFormatException invalid) {
            // SnakeYAML does not wrap the NumberFormatException of an oversized Unicode escape.
            throw new ManifestException("the file", "YAML", "an error: " + invalid.getMessage());
        }
        return documents;
    }

    private JsonNode convert(Node node, int depth) throws ManifestException {
        checkBounds(node, depth);
        return switch (node) {
            case ScalarNode scalar -> scalar(scalar);
            case SequenceNode sequence -> list(sequence, depth + 1);
            case MappingNode mapping -> map(mapping, depth + 1);
            default -> throw new IllegalStateException("unexpected YAML node " + node.getNodeId());
        };
    }

    private void checkBounds(Node node, int depth) throws ManifestException {
        if (node.isTwoStepsConstruction()) {
            throw new ManifestException(
                    node.getStartMark(), "a finite value", "&" + node.getAnchor() + ", which contains itself");
        }
        if (depth > MAX_DEPTH) {
            throw new ManifestException(node.getStartMark(), "at most " + MAX_DEPTH + " levels of nesting", "more");
        }
        if (!visited.add(node)) {
            aliasedBytes += NODE_BYTES
                    + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0L);
            if (aliasedBytes > MAX_ALIASED_MIB * 1024L * 1024) {
                throw new ManifestException(
                        "the file", "aliases that expand to at most " + MAX_ALIASED_MIB + " MiB", "more");
            }
        }
    }

    private static JsonNode scalar(ScalarNode scalar) throws ManifestException {
        if (scalar.getTag().equals(Tag.NULL)) {
            return NullNode.getInstance();
        }
        if (!NUMBER_AND_BOOLEAN_TAGS.contains(scalar.getTag())) {
            return new TextNode(scalar.getValue());
        }
        try {
            return MAPPER.readTree(scalar.getValue());
        } catch (JsonProcessingException _) {
            throw new ManifestException(scalar.getStartMark(), "a value that JSON can hold", scalar.getValue());
        }
    }

    private ArrayNode list(SequenceNode sequence, int depth) throws ManifestException {
        ArrayNode list = MAPPER.createArrayNode();
        for (Node item : sequence.getValue()) {
            list.add(convert(item, depth));
        }
        return list;
    }

    private ObjectNode map(MappingNode mapping, int depth) throws ManifestException {
        ObjectNode map = MAPPER.createObjectNode();
        Set<String> keys = new HashSet<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw new ManifestException(entry.getKeyNode().getStartMark(), "a string as key", "a map or list");
            }
            checkBounds(key, depth);
            if (key.getTag().equals(Tag.MERGE)) {
                merge(map, entry, depth);
            } else if (keys.add(key.getValue())) {
                map.set(key.getValue(), convert(entry.getValueNode(), depth));
            } else {
                throw new ManifestException(key.getStartMark(), "unique keys", key.getValue() + " twice");
            }
        }
        return map;
    }

    /// The first map of a list wins. As in kubectl, and unlike the YAML specification, `<<` overrides the keys above
    /// it.
    private void merge(ObjectNode target, NodeTuple entry, int depth) throws ManifestException {
        JsonNode value = convert(entry.getValueNode(), depth);
        List<JsonNode> sources = value.isArray() ? value.valueStream().toList() : List.of(value);
        for (JsonNode source : sources.reversed()) {
            if (!(source instanceof ObjectNode fields)) {
                throw new ManifestException(
                        entry.getKeyNode().getStartMark(),
                        "a map or a list of maps after <<",
                        JacksonProblem.shown(value));
            }
            target.setAll(fields);
        }
    }
}
