package io.redisreplicaset.datanode.type.json;

import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.JsonPrinter;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import java.io.ByteArrayOutputStream;

/// Writes a document as one RDB string of compact text. The string's length comes first, so a document that takes more
/// than one step is printed twice: once to measure it.
final class DocumentFields implements FieldSource {
    private enum Phase {
        START,
        MEASURING,
        WRITING
    }

    private final JsonNode root;
    private final JsonPrinter printer = new JsonPrinter();
    private Phase phase = Phase.START;
    private long length;

    DocumentFields(JsonNode root) {
        this.root = root;
    }

    @Override
    public boolean writeNext(FieldSink out, int maxBytes) {
        return switch (phase) {
            case START -> start(out, maxBytes);
            case MEASURING -> {
                measure(out, maxBytes);
                yield false;
            }
            case WRITING -> printer.printNext(out::bytes, maxBytes);
        };
    }

    private boolean start(FieldSink out, int maxBytes) {
        ByteArrayOutputStream text = new ByteArrayOutputStream(0);
        printer.begin(root);
        if (printer.printNext(text::write, maxBytes)) {
            out.beginString(text.size());
            out.bytes(text.toByteArray(), 0, text.size());
            return true;
        }
        length = text.size();
        phase = Phase.MEASURING;
        return false;
    }

    private void measure(FieldSink out, int maxBytes) {
        if (printer.printNext((_, _, count) -> length += count, maxBytes)) {
            out.beginString(length);
            printer.begin(root);
            phase = Phase.WRITING;
        }
    }
}
