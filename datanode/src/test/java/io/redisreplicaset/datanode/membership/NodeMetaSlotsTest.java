package io.redisreplicaset.datanode.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeMetaSlotsTest {
    private static final NodeMeta NEW = NodeMeta.ofNewDisk("set-1", "a".repeat(40));
    private static final NodeMeta FIFTH = NEW.promising(5, "operator/1");
    private static final NodeMeta SIXTH = NEW.promising(6, "operator/1");
    private static final NodeMeta STOPPED =
            NEW.stoppedAt(new CleanShutdown(5, new ReplicationId("d".repeat(40)), 1000));

    private byte[] file = new byte[NodeMetaSlots.FILE_BYTES];
    private NodeMetaSlots slots = NodeMetaSlots.read(file);

    private void write(NodeMeta meta) {
        write(meta, NodeMetaSlots.SLOT_BYTES);
        slots = slots.written(meta);
    }

    /// Simulates a torn write that stops after `length` bytes.
    private void write(NodeMeta meta, int length) {
        System.arraycopy(slots.nextSlot(meta), 0, file, slots.nextPosition(), length);
    }

    private Optional<NodeMeta> newest() {
        return NodeMetaSlots.read(file).newest();
    }

    @Test
    void a_preallocated_empty_file_is_read_as_having_no_metadata_and_no_damage() {
        assertThat(newest()).isEmpty();
        assertThat(slots.damage()).isEmpty();
    }

    @Test
    void the_newer_of_the_two_metadata_copies_in_the_file_is_read() {
        for (NodeMeta meta : new NodeMeta[] {NEW, FIFTH, SIXTH, STOPPED}) {
            write(meta);
            assertThat(newest()).contains(meta);
            assertThat(NodeMetaSlots.read(file).writes()).isEqualTo(slots.writes());
        }
    }

    @Test
    void a_write_torn_at_any_byte_yields_the_old_or_the_new_record() {
        write(NEW);
        write(FIFTH);
        byte[] before = file.clone();
        for (int length = 0; length < NodeMetaSlots.SLOT_BYTES; length++) {
            file = before.clone();
            write(SIXTH, length);
            assertThat(newest()).as("cut at byte %d", length).isIn(Optional.of(FIFTH), Optional.of(SIXTH));
        }
    }

    @Test
    void a_file_whose_first_write_was_torn_is_read_as_having_no_metadata() {
        write(NEW, 100);

        assertThat(newest()).isEmpty();
        assertThat(NodeMetaSlots.read(file).damage().orElseThrow()).startsWith("node.meta line ");
    }

    @Test
    void retrying_a_torn_write_does_not_overwrite_the_valid_metadata_copy() {
        write(NEW);
        write(FIFTH);
        write(SIXTH, 50);
        slots = NodeMetaSlots.read(file);

        write(SIXTH, 90);

        assertThat(newest()).contains(FIFTH);
    }

    @Test
    void a_clean_shutdown_record_is_ignored_if_one_of_the_two_metadata_copies_is_corrupt() {
        write(NEW);
        write(STOPPED);
        write(FIFTH, 100);

        assertThat(newest()).contains(STOPPED.running());
    }

    @Test
    void a_file_is_rejected_if_both_metadata_copies_are_corrupt_or_its_size_is_wrong() {
        write(FIFTH);
        write(SIXTH);
        Arrays.fill(file, 10, 20, (byte) 'x');
        Arrays.fill(file, NodeMetaSlots.SLOT_BYTES + 10, NodeMetaSlots.SLOT_BYTES + 20, (byte) 'x');

        assertThatThrownBy(this::newest).isInstanceOf(MalformedNodeMetaException.class);
        assertThatThrownBy(() -> NodeMetaSlots.read(new byte[100]))
                .hasMessage("node.meta line 1: expected a file of 8192 bytes, got '100 bytes'");
    }
}
