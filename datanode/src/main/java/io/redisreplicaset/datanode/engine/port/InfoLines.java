package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.text.Ascii;

/// Writes the `name:value` lines of one INFO section.
public final class InfoLines {
    private final StringBuilder text;

    public InfoLines(StringBuilder text) {
        this.text = text;
    }

    /// Replaces line breaks with spaces, so that a client-supplied value cannot inject fields that Sentinels act
    /// on.
    public InfoLines add(String name, String value) {
        text.append(name).append(':').append(Ascii.oneLine(value)).append("\r\n");
        return this;
    }

    public InfoLines add(String name, long value) {
        return add(name, Long.toString(value));
    }

    public InfoLines add(String name, boolean value) {
        return add(name, value ? 1 : 0);
    }
}
