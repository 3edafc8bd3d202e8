package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.AuthSpec.SecretRef;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.profile.AclUser;
import io.redisreplicaset.operator.profile.Revocations;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs revoke SET`: the steps after a leak. It writes new passwords to their Secrets, asks the operator for a
/// revocation, and waits until every data node confirms. It can be repeated after a failure at any step.
@Command(
        name = "revoke",
        description = "After a leak: replaces passwords without a grace period, and closes their connections on every"
                + " data node.")
final class RevokeCommand extends PluginCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final SecureRandom RANDOM = new SecureRandom();

    @Option(names = "--user", paramLabel = "NAME", description = "An ACL user, such as default. Can be repeated.")
    private List<String> users = new ArrayList<>();

    @Option(names = "--all", description = "All users and the internal passwords.")
    private boolean revokesAll;

    @Option(names = "--overwrite-secrets", description = "Also writes new passwords to Secrets that the spec names.")
    private boolean overwrites;

    @Option(names = "--keep-secrets", description = "Leaves the Secrets that the spec names: you have changed them.")
    private boolean keeps;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "Seconds to wait. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 180;

    @Override
    void checkOptions() throws PluginException {
        if (revokesAll != users.isEmpty()) {
            throw usageError("Give either --user or --all");
        }
        if (overwrites && keeps) {
            throw usageError("Give either --overwrite-secrets or --keep-secrets");
        }
        if (timeoutSeconds < 1) {
            throw new PluginException("--timeout: expected 1 or more, got " + timeoutSeconds);
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, InterruptedException {
        checkTarget(target);
        LeakedPasswords leaked = LeakedPasswords.of(target, user -> revokesAll || users.contains(user), revokesAll);
        Map<String, RuntimeConfig> before = RevocationCheck.profiles(target);
        Map<SecretRef, String> written = replace(target, toReplace(target, leaked));
        String request = Instant.now().toString();
        request(target, leaked.users().keySet(), request);
        print("Requested the revocation of " + String.join(", ", leaked.users().keySet()));
        if (leaked.users().containsKey(AclUser.DEFAULT)
                && target.subject().nodeSpec().allowsPasswordless()) {
            warn("spec.auth.defaultUser.passwordless is true, so any client can connect again as default");
        }
        warnOfOtherHolders(target, leaked);
        RevocationCheck check = new RevocationCheck(leaked.users(), Revocations.idOf(request), written, before);
        await(target, check);
        Map<PasswordChange, Set<String>> changes = check.changes(target);
        requireNewPasswords(changes);
        String restart =
                "kubectl rrs restart -n " + target.named().namespace() + " " + target.kind() + "/" + target.name();
        if (!check.outdated().isEmpty()) {
            throw new PluginException("the old passwords are refused, but their connections stay open on "
                    + String.join(", ", check.outdated()) + ", whose release is 0.4.0 or older. Run: " + restart);
        }
        Set<String> unsure = changes.get(PasswordChange.EARLIER_DROPPED);
        if (unsure != null) {
            warn("the latest password of " + String.join(", ", unsure) + " is the same as before this command; only"
                    + " earlier ones are refused. Check that the Secret no longer has the leaked password");
        }
        print("Every data node accepts only the passwords in the Secrets, and has closed the earlier connections");
        if (revokesAll) {
            print("To also replace the seed of the hash tables, run: " + restart);
        }
        return 0;
    }

    private void warnOfOtherHolders(TargetSet target, LeakedPasswords leaked) {
        try {
            for (TargetSet other : leaked.otherHolders(target)) {
                warn(other.kind() + "/" + other.name() + " uses the same Secret, and accepts the leaked password until"
                        + " you revoke it there too, with --keep-secrets");
            }
        } catch (KubernetesClientException failed) {
            warn("cannot check whether other sets use the same Secrets: " + PluginException.messageOf(failed));
        }
    }

    private static void requireNewPasswords(Map<PasswordChange, Set<String>> changes) throws PluginException {
        Set<String> overwritten = changes.get(PasswordChange.OVERWRITTEN);
        if (overwritten != null) {
            throw new PluginException("the leaked password of " + String.join(", ", overwritten)
                    + " may still work, because another program has changed the Secret again. Change the password in"
                    + " that program, and repeat the command with --keep-secrets");
        }
        Set<String> unchanged = changes.get(PasswordChange.NONE);
        if (unchanged != null) {
            throw new PluginException("the password of " + String.join(", ", unchanged)
                    + " is the same as before this command, and still works. If it is the leaked one, wait until the"
                    + " Secret has a new password, and repeat the command");
        }
    }

    private void checkTarget(TargetSet target) throws PluginException {
        ShardSpec shard = target.subject().nodeSpec().shard();
        if (shard != null) {
            throw new PluginException(target.name() + " is a shard, and shares its passwords. Name the sharded set: "
                    + "rrsharded/" + shard.of());
        }
        Set<String> known = LeakedPasswords.usersOf(target).keySet();
        for (String user : users) {
            if (!known.contains(user)) {
                throw new PluginException("--user: expected one of " + known + ", got " + user);
            }
        }
        for (RedisReplicaSet set : target.replicaSets()) {
            if (set.getSpec().paused()) {
                throw new PluginException(set.getMetadata().getName()
                        + " is paused, so the operator would change no password. Resume it first");
            }
        }
    }

    private List<SecretRef> toReplace(TargetSet target, LeakedPasswords leaked) throws PluginException {
        List<SecretRef> supplied = leaked.userSupplied(target);
        if (!supplied.isEmpty() && !overwrites && !keeps) {
            throw new PluginException("nothing was changed, because these Secrets are your own: "
                    + supplied.stream().map(SecretRef::name).distinct().collect(Collectors.joining(", "))
                    + ". Add --overwrite-secrets, or change their passwords first and add --keep-secrets");
        }
        return leaked.all().stream()
                .filter(reference -> overwrites || !supplied.contains(reference))
                .toList();
    }

    /// Checks that every Secret can be written before it changes the first.
    private Map<SecretRef, String> replace(TargetSet target, List<SecretRef> references) throws PluginException {
        Map<SecretRef, String> passwords = new LinkedHashMap<>();
        references.forEach(reference -> passwords.put(reference, NodeSecret.generate(RANDOM)));
        for (Map.Entry<SecretRef, String> each : passwords.entrySet()) {
            write(target, each.getKey(), each.getValue(), List.of("All"));
        }
        for (Map.Entry<SecretRef, String> each : passwords.entrySet()) {
            write(target, each.getKey(), each.getValue(), List.of());
            print("Wrote a new password to the Secret " + each.getKey().name());
        }
        return passwords;
    }

    private static void write(TargetSet target, SecretRef reference, String password, List<String> dryRun)
            throws PluginException {
        KubernetesClient client = target.named().client();
        Secret secret = target.named().sibling(reference.name()).require(Secret.class);
        var patch = Map.of("stringData", Map.of(reference.key(), password));
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withDryRun(dryRun)
                .build();
        client.resource(secret)
                .patch(context, client.getKubernetesSerialization().asJson(patch));
    }

    private static void request(TargetSet target, Set<String> revoked, String request) {
        for (RedisReplicaSet set : target.replicaSets()) {
            String value = Revocations.on(set).with(revoked, request).annotationValue();
            target.single(set).annotate(Map.of(Revocations.ANNOTATION, value));
        }
        if (target instanceof TargetSet.Sharded) {
            target.annotate(Map.of(Annotations.REVOKED_AT, request));
        }
    }

    private void await(TargetSet target, RevocationCheck check) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        String printed = "";
        for (Optional<String> pending = check.pending(target);
                pending.isPresent();
                pending = check.pending(target.reread())) {
            String why = pending.get().replaceAll("\\p{Cc}", " ");
            if (System.nanoTime() - began > Duration.ofSeconds(timeoutSeconds).toNanos()) {
                throw new PluginException(
                        "the revocation is not confirmed after " + timeoutSeconds + " s: " + why
                                + ". The request stays pending. Check the set's status, and that an operator newer than 0.4.0 is running. Then repeat the command");
            }
            if (!why.equals(printed)) {
                print("Waiting: " + why);
                printed = why;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
