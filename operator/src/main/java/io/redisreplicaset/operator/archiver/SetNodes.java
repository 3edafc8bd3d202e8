package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.BackupLogin;
import io.redisreplicaset.operator.transfer.Parallel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Finds the data nodes of one replica set by asking them, so that archiving needs neither the operator nor the API
/// server. Thread-safe.
final class SetNodes {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// The master, and the replicas that are in sync with it.
    record Roles(Address master, String setId, List<Address> replicas) {
        /// The data node that should provide a base.
        ///
        /// @param attempt chooses among the replicas, so that a retry uses another
        Address forSnapshot(int attempt) {
            return replicas.isEmpty() ? master : replicas.get(Math.floorMod(attempt, replicas.size()));
        }
    }

    private record Seen(
            Address address, String setId, boolean isMaster, long epoch, boolean isSynced, List<String> peers) {}

    private final List<Address> names;
    private final Path passwordFile;
    private final Optional<Path> tlsDirectory;

    /// The addresses from the data nodes' heartbeats, which are known before DNS has them.
    private volatile List<String> peers = List.of();

    /// @param names each may resolve to several data nodes, as a headless Service does
    SetNodes(List<Address> names, Path passwordFile, Optional<Path> tlsDirectory) {
        this.names = names;
        this.passwordFile = passwordFile;
        this.tlsDirectory = tlsDirectory;
    }

    /// Reads the credentials anew, because they are rotated.
    BackupLogin login() throws IOException {
        return BackupLogin.read(passwordFile, tlsDirectory);
    }

    NodeConnection connect(Address address) throws IOException {
        return login().connect(address, TIMEOUT);
    }

    /// Asks all data nodes. Of two masters, that of the later epoch counts.
    Roles find() throws IOException, InterruptedException {
        List<String> failures = new CopyOnWriteArrayList<>();
        List<Address> addresses = addresses(failures);
        List<Seen> seen = new CopyOnWriteArrayList<>();
        BackupLogin login = login();
        Parallel.run(Thread::startVirtualThread, addresses.size(), index -> {
            try {
                seen.add(ask(login, addresses.get(index)));
            } catch (IOException failed) {
                failures.add(PlainReason.of(failed));
            }
        });
        if (seen.isEmpty()) {
            throw new IOException("no data node answers: "
                    + failures.stream().sorted().findFirst().orElse(""));
        }
        peers = seen.stream()
                .flatMap(node -> Stream.concat(node.peers.stream(), Stream.of(text(node.address))))
                .distinct()
                .toList();
        Seen master = seen.stream()
                .filter(Seen::isMaster)
                .max(Comparator.comparingLong(Seen::epoch))
                .orElseThrow(() -> new IOException("the set has no master"));
        List<Address> replicas = seen.stream()
                .filter(node -> node.isSynced && !node.isMaster && node.epoch == master.epoch)
                .map(Seen::address)
                .sorted(Comparator.comparing(SetNodes::text))
                .toList();
        return new Roles(master.address, master.setId, replicas);
    }

    private static String text(Address address) {
        return address.host() + ":" + address.port();
    }

    private List<Address> addresses(List<String> failures) throws IOException {
        List<Address> all = new ArrayList<>(names);
        for (String peer : peers) {
            all.add(BackupLogin.address(peer));
        }
        Set<Address> resolved = new LinkedHashSet<>();
        for (Address name : all) {
            try {
                for (InetAddress ip : InetAddress.getAllByName(name.host())) {
                    resolved.add(new Address(ip.getHostAddress(), name.port()));
                }
            } catch (UnknownHostException unknown) {
                failures.add(name.host() + ": " + PlainReason.of(unknown));
            }
        }
        return List.copyOf(resolved);
    }

    private static Seen ask(BackupLogin login, Address address) throws IOException {
        try (NodeConnection connection = login.connect(address, TIMEOUT)) {
            RespReply reply = connection.call(TIMEOUT, List.of("REPLICASET", "STATUS"));
            if (reply instanceof RespReply.Failure(String why)) {
                throw new ProtocolException(address.host() + ": " + why);
            }
            StatusMap status = StatusMap.of(reply);
            List<String> peers = new ArrayList<>();
            for (List<RespReply> peer : status.rows("peers")) {
                if (peer.size() > 1) {
                    peers.add(StatusMap.text(peer.get(1), "peers"));
                }
            }
            return new Seen(
                    address,
                    status.text("setId"),
                    status.text("role").equals("master"),
                    status.integer("epoch", 0),
                    status.flag("synced", false) && !status.flag("catchingUp", false),
                    peers);
        }
    }
}
