package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.resp.ServerVersion;
import java.util.SplittableRandom;

/// LOLWUT: prints the version and ASCII art, a pattern of slashes that gets more random with each row.
final class LolwutCommand {
    private static final int DEFAULT_COLUMNS = 64;
    private static final int DEFAULT_ROWS = 16;
    private static final int MAX = 200;

    private LolwutCommand() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "lolwut", -1, "5.0.0", "Prints ASCII art and the server version.")
                .arguments("[VERSION=version:integer]")
                .flags(READONLY, FAST)
                .runs(LolwutCommand::run));
    }

    /// `LOLWUT [VERSION number] [columns [rows]]`: the version number is the picture's random seed.
    private static void run(Invocation in) {
        long picture = in.nowNanos();
        int next = 1;
        if (in.count() > 2 && in.is(1, "version")) {
            picture = in.longArgument(2);
            next = 3;
        }
        int columns = size(in, next, DEFAULT_COLUMNS);
        int rows = size(in, next + 1, DEFAULT_ROWS);
        in.reply()
                .verbatim(
                        "txt",
                        draw(new SplittableRandom(picture), columns, rows) + "\nRedis ver. "
                                + ServerVersion.REDIS_COMPATIBLE + "\n");
    }

    private static int size(Invocation in, int index, int usual) {
        return index < in.count() ? Math.clamp(in.longArgument(index), 1, MAX) : usual;
    }

    private static String draw(SplittableRandom random, int columns, int rows) {
        StringBuilder picture = new StringBuilder();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                boolean isInOrder = random.nextInt(rows) >= row;
                boolean leansLeft = isInOrder ? (row + column) % 2 == 0 : random.nextBoolean();
                picture.append(leansLeft ? '\\' : '/');
            }
            picture.append('\n');
        }
        return picture.toString();
    }
}
