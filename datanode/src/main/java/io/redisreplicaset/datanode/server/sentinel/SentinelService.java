package io.redisreplicaset.datanode.server.sentinel;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ConfigControl;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.family.sentinel.SentinelCommands;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.ConfigText;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.sentinel.Address;
import io.redisreplicaset.datanode.sentinel.SentinelEffect;
import io.redisreplicaset.datanode.sentinel.SentinelMachine;
import io.redisreplicaset.datanode.server.files.ConfigOnDisk;
import io.redisreplicaset.datanode.server.process.Exit;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.LosslessUtf8;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.link.SentinelLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Runs the Sentinel state machine for `--sentinel`. Clients, ACL users and Pub/Sub are handled by an engine without
/// data or data commands.
public final class SentinelService implements EventLoopTask {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int SIMULATED_CRASH = 99;

    private final Environment env;
    private final PubSub pubSub;
    private final Exit exit;
    private final ConfigOnDisk file;
    private final SentinelMachine machine;
    private final SentinelLinks links;
    private final ScriptProcesses scripts;

    /// @param directory the working directory of scripts
    /// @throws ConfigException a `sentinel` directive is invalid
    public SentinelService(
            Environment env,
            ConfigControl configControl,
            PubSub pubSub,
            AccessControl access,
            MainEventLoop loop,
            Exit exit,
            Path configFile,
            List<ConfigText.Line> config,
            Path directory)
            throws ConfigException {
        this.env = env;
        this.pubSub = pubSub;
        this.exit = exit;
        Settings settings = env.settings();
        file = new ConfigOnDisk(configFile);
        machine = new SentinelMachine(
                new SentinelMachine.Identity(
                        env.newId(), settings.portForPeers(), settings.get(Directives.REQUIRE_PASS)),
                config,
                new SentinelConf(env, configControl, access, file, directory),
                env.random(),
                env.clock().nanos() / NANOS_PER_MILLI);
        links = new SentinelLinks(loop, settings, this::machine);
        scripts = new ScriptProcesses(directory, loop.tasks(), env.log(), this::machine);
    }

    private SentinelMachine machine() {
        return machine.at(env.clock().nanos() / NANOS_PER_MILLI);
    }

    public CommandTable commands() {
        return SentinelCommands.ofSentinel(AllCommands.table(), this::machine);
    }

    /// Saves the config file for the first time. Call it after binding the port, so that a second process started by
    /// mistake fails before it touches the file.
    ///
    /// @throws IOException the file can't be replaced
    public void begin() throws IOException {
        if (!machine.save()) {
            throw new IOException("can't rewrite the config file, in which a Sentinel saves its state. See the log "
                    + "for the cause");
        }
        try {
            file.removeTempFiles();
        } catch (IOException refused) {
            env.log().warning("Can't remove temporary config files: " + PlainReason.of(refused));
        }
        env.log().warning("Sentinel ID is " + machine.id());
        env.log().notice("Ready to accept connections");
    }

    @Override
    public void endOfIteration(long nowNanos) {
        machine().advance().forEach(this::execute);
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return Math.max(0, machine.dueAtMillis() * NANOS_PER_MILLI - nowNanos);
    }

    private void execute(SentinelEffect effect) {
        switch (effect) {
            case SentinelEffect.Connect(long connection, Address to) -> links.connect(connection, to);
            case SentinelEffect.Send(long connection, List<String> words) -> links.send(connection, words);
            case SentinelEffect.Disconnect(long connection) -> links.disconnect(connection);
            case SentinelEffect.Resolve(String host) -> links.resolve(host);
            case SentinelEffect.Announce(String event, String payload, boolean isWarning) -> {
                env.log().log(isWarning ? NodeLog.Level.WARNING : NodeLog.Level.NOTICE, event + " " + payload);
                pubSub.publish(Ascii.bytes(event), LosslessUtf8.encode(payload));
            }
            case SentinelEffect.LogMessage(String sentence) -> env.log().warning(sentence);
            case SentinelEffect.RunScript(long job, List<String> command) -> scripts.start(job, command);
            case SentinelEffect.KillScript(long job) -> scripts.kill(job);
            case SentinelEffect.Crash _ -> {
                env.log().warning("Exiting to simulate a crash, as requested by SENTINEL SIMULATE-FAILURE");
                exit.halt(SIMULATED_CRASH);
            }
        }
    }
}
