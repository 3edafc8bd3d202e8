package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs the production `SentinelMachine` with an in-memory configuration file that survives restarts. Invariants are
/// checked at each event.
final class SimSentinel extends World.Endpoint implements SentinelDisk {
    final Map<Long, World.Pipe> pipes = new HashMap<>();
    final List<SentinelEffect.RunScript> scripts = new ArrayList<>();
    SentinelMachine machine;
    List<String> file;
    boolean diskIsFull;
    long frozenUntil;
    private long candidateIn;
    private String logLevel = "notice";

    SimSentinel(World world, int port, List<String> file) {
        super(world, port);
        this.file = file;
        machine = boot();
    }

    static String id(int port) {
        return "0".repeat(35) + port;
    }

    private SentinelMachine boot() {
        try {
            SentinelMachine started = new SentinelMachine(
                    new SentinelMachine.Identity(id(port), port, ""),
                    ConfigText.parse("file", file),
                    this,
                    world.random,
                    world.now);
            world.after(0, () -> tick(started));
            return started;
        } catch (ConfigException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        }
    }

    void restart() {
        kill();
        isUp = true;
        machine = boot();
    }

    private void tick(SentinelMachine target) {
        deliver(target, _ -> world.after(100, () -> tick(target)));
    }

    /// @param target the machine that the input is addressed to; the input is dropped if the Sentinel has restarted
    ///     since
    void deliver(SentinelMachine target, Consumer<SentinelMachine> input) {
        if (world.now < frozenUntil) {
            world.after(frozenUntil - world.now, () -> deliver(target, input));
        } else if (isUp && target.equals(machine)) {
            input.accept(machine.at(world.now));
            for (SentinelEffect effect : machine.advance()) {
                if (isUp) {
                    execute(effect);
                }
            }
        }
    }

    private void execute(SentinelEffect effect) {
        switch (effect) {
            case SentinelEffect.Connect(long connection, Address to) -> world.connect(this, connection, to.port());
            case SentinelEffect.Send(long connection, List<String> words) ->
                Objects.requireNonNull(pipes.get(connection)).send(words);
            case SentinelEffect.Disconnect(long connection) -> world.pipes.remove(pipes.remove(connection));
            case SentinelEffect.Resolve(String host) ->
                world.after(
                        5,
                        () -> deliver(
                                machine,
                                it -> it.resolved(host, Optional.of(World.HOST).filter(_ -> host.equals("known")))));
            case SentinelEffect.Announce(String event, String payload, boolean _) -> check(event, payload);
            case SentinelEffect.LogMessage(String sentence) -> world.note(port, sentence);
            case SentinelEffect.RunScript run -> scripts.add(run);
            case SentinelEffect.KillScript(long job) -> machine.scriptEnded(job, 137);
            case SentinelEffect.Crash _ -> kill();
        }
    }

    private void check(String event, String payload) {
        world.note(port, event + " " + payload);
        String[] words = payload.split(" ", -1);
        if (event.equals("+vote-for-leader") && words[0].equals(id(port))) {
            candidateIn = Long.parseLong(words[1]);
        } else if (event.equals("+elected-leader")) {
            assertThat(world.leaders.put(candidateIn, port))
                    .as("another leader of epoch " + candidateIn)
                    .isNull();
        } else if (event.equals("+promoted-slave")) {
            world.masters.put(candidateIn, Integer.parseInt(words[3]));
        }
    }

    @Override
    RespValue serve(World.Pipe pipe, List<String> words) {
        return switch (words.getFirst()) {
            case "PING" -> new RespValue.Simple("PONG");
            case "PUBLISH" -> machine.at(world.now).published(words.get(1), words.get(2));
            case "SENTINEL" -> answer(words.subList(1, words.size()));
            default -> Fields.OK;
        };
    }

    private RespValue answer(List<String> words) {
        Subcommand subcommand =
                Subcommand.valueOf(words.getFirst().toUpperCase(Locale.ROOT).replace('-', '_'));
        return machine.at(world.now).answer(subcommand, words.subList(1, words.size()));
    }

    String ask(String request) {
        return answer(List.of(request.split(" ", -1))).asText();
    }

    int master() {
        return Integer.parseInt(ask("get-master-addr-by-name m").replaceAll(".* |]", ""));
    }

    @Override
    public boolean save(List<List<String>> lines) {
        file = diskIsFull ? file : SentinelFile.rewrite(file, lines);
        return !diskIsFull;
    }

    @Override
    public String logLevel() {
        return logLevel;
    }

    @Override
    public void logLevel(String level) {
        logLevel = level;
    }

    @Override
    public boolean isExecutable(String path) {
        return path.startsWith("/bin/");
    }
}
