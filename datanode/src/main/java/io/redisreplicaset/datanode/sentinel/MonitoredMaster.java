package io.redisreplicaset.datanode.sentinel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of one monitored master name: the master, its replicas and the other Sentinels that monitor it.
final class MonitoredMaster {
    /// Limits the replicas tracked per master. Each costs connections and a line in the config file, and an
    /// untrusted server can announce any number.
    static final int MAX_REPLICAS = 256;

    static final int MAX_PEERS = 128;

    /// A valid master name. It has no commas or whitespace, which delimit the fields of hello messages and events.
    private static final Pattern NAME = Pattern.compile("[^,\\s\\p{Cntrl}]{1,256}");

    final SentinelContext self;
    final String name;
    final Options options = new Options();
    final Map<String, String> renamedCommands = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    final List<Server> replicas = new ArrayList<>();
    final List<Peer> peers = new ArrayList<>();
    final LeaderElection agreement;
    Server master;

    /// The epoch of the failover that promoted the current master; 0 for a manually configured master.
    long configEpoch;

    /// When another Sentinel last announced a different master, which we did not adopt because its epoch was
    /// implausibly high.
    long disputedAt = SentinelContext.NEVER;

    @Nullable
    Failover failover;

    private MonitoredMaster(SentinelContext self, String name, Address address) {
        this.self = self;
        this.name = name;
        this.master = new Server(this, address, true);
        this.agreement = new LeaderElection(this);
    }

    /// Starts monitoring a master.
    ///
    /// @param words name, host, port and quorum
    /// @param isUsable validates the master's address
    /// @throws SentinelException if an argument is invalid
    static MonitoredMaster monitor(SentinelContext self, List<String> words, Predicate<Address> isUsable) {
        String name = words.getFirst();
        if (!Option.QUORUM.accepts(words.get(3), self.disk)) {
            throw new SentinelException("ERR Quorum must be 1 or greater.");
        }
        if (!NAME.matcher(name).matches()) {
            throw new SentinelException("ERR A master name must have 1 to 256 characters and no whitespace or commas");
        }
        if (self.groups.containsKey(name)) {
            throw new SentinelException("ERR Duplicate master name.");
        }
        Optional<Address> address = Address.parse(words.get(1), words.get(2));
        if (address.isEmpty() && Address.isHost(words.get(1))) {
            throw new SentinelException("ERR Invalid port number.");
        }
        MonitoredMaster group = new MonitoredMaster(
                self,
                name,
                address.filter(isUsable)
                        .orElseThrow(() -> new SentinelException("ERR Invalid IP address or hostname specified")));
        group.options.set(Option.QUORUM, words.get(3));
        self.groups.put(name, group);
        return group;
    }

    void announceMonitoring() {
        warn("+monitor", master.label() + " quorum " + quorum());
        scheduleStep();
    }

    /// Updates SDOWN and ODOWN, starts or advances a failover, and sends the periodic commands that are due.
    void step() {
        forgetAliases();
        if (!self.isTilted()) {
            forEachInstance(Instance::updateSdown);
            agreement.updateOdown();
            if (failover == null && agreement.shouldStartElection()) {
                Failover.begin(this, false);
            }
            if (failover != null) {
                failover.advance();
            }
            agreement.queryPeers();
        }
        forEachInstance(Instance::probe);
    }

    /// Schedules this master's down checks and failover logic for the current event-loop iteration.
    void scheduleStep() {
        self.scheduledGroups.add(this);
    }

    void forEachInstance(Consumer<Instance> action) {
        action.accept(master);
        replicas.forEach(action);
        peers.forEach(action);
    }

    Stream<Server> servers() {
        return Stream.concat(Stream.of(master), replicas.stream());
    }

    /// The master to report to clients. During a failover this is the new master as soon as it is promoted, even
    /// before the other replicas follow it.
    Server servingMaster() {
        return failover == null ? master : failover.promoted().orElse(master);
    }

    /// Whether it is safe to point replicas at the master: it is healthy, and no other Sentinel has recently
    /// announced a different one.
    boolean hasHealthyMaster() {
        return failover == null
                && self.since(disputedAt) > 4 * self.millis(SentinelTimer.PUBLISH_PERIOD)
                && !master.isDown
                && master.pingMonitor.link.isOpen()
                && master.report.isMaster()
                && self.since(master.reportedAt) < 2 * self.millis(SentinelTimer.INFO_PERIOD);
    }

    void discoverReplicas() {
        for (Address address : master.report.replicas()) {
            if (self.names.admits(address) && addReplica(address)) {
                note("+slave", replicas.getLast().label());
                self.changed();
            }
        }
    }

    /// Adds a replica and returns true, or returns false if the replica is already known or the list is full.
    boolean addReplica(Address address) {
        return servers().noneMatch(server -> server.isAt(address))
                && ensureReplicaSlot()
                && replicas.add(new Server(this, address, false));
    }

    /// Makes space in the replica list, and returns whether there is any. The list can fill up when pods keep
    /// returning with new addresses.
    ///
    /// The replica that has been down longest is then evicted. Replicas in the master's INFO are kept, and nothing
    /// is evicted during a failover.
    private boolean ensureReplicaSlot() {
        if (replicas.size() == MAX_REPLICAS && failover == null) {
            replicas.stream()
                    .filter(replica ->
                            replica.isDown && !master.report.replicas().contains(replica.address))
                    .max(Comparator.comparingLong(replica -> replica.pingMonitor.silenceMillis()))
                    .ifPresent(this::forget);
        }
        return replicas.size() < MAX_REPLICAS;
    }

    private void forget(Server replica) {
        replica.release();
        replicas.remove(replica);
        self.changed();
    }

    /// Removes replicas whose hostname now resolves to the master. Otherwise the master would be configured to
    /// replicate from itself.
    private void forgetAliases() {
        for (Server replica : List.copyOf(replicas)) {
            if (failover == null && master.isAt(replica.address)) {
                forget(replica);
            }
        }
    }

    /// Makes another server the master, and the old master one of its replicas.
    void switchTo(Address address) {
        Server old = master;
        master = replicas.stream()
                .filter(replica -> replica.isAt(address))
                .findFirst()
                .orElseGet(() -> new Server(this, address, true));
        replicas.remove(master);
        failover = null;
        if (ensureReplicaSlot()) {
            replicas.add(old);
        } else {
            old.release();
        }
        agreement.reset();
        servers().forEach(Server::resetAfterSwitch);
        self.changed();
        warn(
                "+switch-master",
                name + " " + old.announcedAddress().words() + " "
                        + master.announcedAddress().words());
        replicas.forEach(replica -> note("+slave", replica.label()));
    }

    /// Forgets all discovered replicas and Sentinels. Keeps the epochs and the vote.
    void reset() {
        Address address = servingMaster().address;
        forEachInstance(Instance::release);
        replicas.clear();
        peers.clear();
        failover = null;
        master = new Server(this, address, true);
        agreement.reset();
        warn("+reset-master", master.label());
        scheduleStep();
    }

    void remove() {
        warn("-monitor", master.label());
        forEachInstance(Instance::release);
        self.groups.remove(name);
    }

    /// Schedules hello messages to all instances in the current event-loop iteration.
    void scheduleHellos() {
        forEachInstance(instance -> instance.helloSentAt = SentinelContext.NEVER);
        scheduleStep();
    }

    void rename(String command, String remoteName) {
        if (command.equalsIgnoreCase(remoteName)) {
            renamedCommands.remove(command);
        } else {
            renamedCommands.put(command, remoteName);
        }
    }

    Link.Settings linkSettings() {
        return new Link.Settings(
                () -> options.login(Option.AUTH_USER, Option.AUTH_PASS),
                command -> renamedCommands.getOrDefault(command, command));
    }

    void note(String event, String payload) {
        self.emit(new SentinelEffect.Announce(event, payload, false));
    }

    /// Emits a warning event and queues the notification script for it.
    void warn(String event, String payload) {
        self.warn(event, payload);
        self.scripts.add(options.text(Option.NOTIFICATION_SCRIPT), event, payload);
    }

    /// Queues the `client-reconfig-script` for a change of master.
    ///
    /// @param part this Sentinel's role in the failover: `leader` or `observer`
    void reconfigureClients(String part, Address from, Address to) {
        self.scripts.add(
                options.text(Option.CLIENT_RECONFIG_SCRIPT),
                name,
                part,
                "start",
                from.host(),
                Integer.toString(from.port()),
                to.host(),
                Integer.toString(to.port()));
    }

    long quorum() {
        return options.number(Option.QUORUM);
    }

    /// The majority of all known Sentinels, including unreachable ones.
    int majority() {
        return (peers.size() + 1) / 2 + 1;
    }

    long downAfterMillis() {
        return options.number(Option.DOWN_AFTER_MILLISECONDS);
    }

    long failoverTimeoutMillis() {
        return options.number(Option.FAILOVER_TIMEOUT);
    }
}
