package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.List;
import java.util.function.UnaryOperator;

/// A simulated Redis server that implements only the commands that Sentinel uses.
final class SimServer extends World.Endpoint {
    /// The port of this server's master, or 0 if it is a master.
    int upstream;

    long offset = 100;
    int priority = 100;
    int starts = 1;
    boolean obeys = true;
    String pong = "PONG";
    UnaryOperator<String> infoRewriter = UnaryOperator.identity();

    SimServer(World world, int port, int upstream) {
        super(world, port);
        this.upstream = upstream;
    }

    void start() {
        isUp = true;
        starts++;
    }

    @Override
    RespValue serve(World.Pipe pipe, List<String> words) {
        return switch (words.getFirst()) {
            case "PING" -> pong.equals("PONG") ? new RespValue.Simple(pong) : new RespValue.Failure(pong);
            case "INFO" -> Fields.bulk(infoRewriter.apply(info()));
            case "SUBSCRIBE" -> {
                pipe.isSubscribed = true;
                yield Fields.array(Fields.bulk("subscribe"), Fields.bulk(words.get(1)), new RespValue.Int(1));
            }
            default -> {
                execute(pipe, words);
                yield Fields.OK;
            }
        };
    }

    private void execute(World.Pipe pipe, List<String> words) {
        switch (words.getFirst()) {
            case "PUBLISH" -> publish(words.get(2));
            case "EXEC" -> world.cut(other -> other.callee.equals(this) && !other.equals(pipe));
            case "SCRIPT" -> world.note(port, String.join(" ", words));
            case "SLAVEOF" -> {
                world.note(port, String.join(" ", words));
                upstream = obeys ? (int) Math.max(0, Fields.natural(words.get(2))) : upstream;
            }
            default -> {}
        }
    }

    void publish(String hello) {
        RespValue message = Fields.array(Fields.bulk("message"), Fields.bulk(Hello.CHANNEL), Fields.bulk(hello));
        for (World.Pipe pipe : world.pipes) {
            if (pipe.isSubscribed && pipe.callee.equals(this)) {
                pipe.answer(message);
            }
        }
    }

    private String info() {
        StringBuilder text = new StringBuilder("run_id:" + port + "a".repeat(32) + (1000 + starts) + "\r\n");
        text.append(upstream == 0 ? "role:master\r\n" : "role:slave\r\n");
        text.append("master_repl_offset:" + offset + "\r\n");
        for (SimServer other : world.servers) {
            boolean isReached = other.isUp && other.side == side;
            if (other.upstream == port && isReached) {
                text.append("slave0:ip=" + World.HOST + ",port=" + other.port + ",state=online\r\n");
            }
            if (other.port == upstream) {
                text.append("master_host:" + World.HOST + "\r\nmaster_port:" + upstream + "\r\nmaster_link_status:"
                        + (isReached ? "up" : "down") + "\r\nslave_repl_offset:" + offset + "\r\nslave_priority:"
                        + priority + "\r\n");
            }
        }
        return text.toString();
    }
}
