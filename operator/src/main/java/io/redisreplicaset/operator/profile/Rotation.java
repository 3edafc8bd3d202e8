package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.profile.ProfileStep.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Rotates passwords without any failed login in between.
///
/// ```
///   ACL user:  old ──► new, old ──on all serving nodes──► published ──grace period ends──► new
///   internal:  old ──► old, new ──on all nodes──► new, old ──on all nodes──► new
/// ```
/// A data node logs in with the first internal password and accepts all of them. Two nodes that are one step apart can
/// therefore authenticate to each other, and each step waits until every node has the previous one.
final class Rotation {
    private static final String INTERIM = "-interim";

    private Rotation() {}

    /// Returns the next ACL change of these kinds: adding a password, turning off `nopass`, or removing a user.
    /// Data nodes cannot reject such a change, so it is stored without first testing it on one.
    static Optional<Store> begin(RuntimeConfig stored, DesiredRuntimeConfig desired) {
        for (Map.Entry<String, AclUser> user : stored.users().entrySet()) {
            String name = user.getKey();
            if (!desired.rules().containsKey(name)) {
                return Optional.of(
                        new Store(stored.withoutUser(name), Reason.CONFIG_APPLIED, "User " + name + " is removed"));
            }
            if (user.getValue().isPasswordless() && !desired.isPasswordless(name)) {
                RuntimeConfig closed = stored.withUser(name, user.getValue().withPasswordless(false));
                return Optional.of(
                        new Store(closed, Reason.CONFIG_APPLIED, "User " + name + " needs a password again"));
            }
            AclUser next = desired.withPassword(name, user.getValue());
            if (!next.equals(user.getValue())) {
                return Optional.of(new Store(stored.withUser(name, next)));
            }
        }
        return Optional.empty();
    }

    /// Starts the grace period of a user's replaced passwords, and removes them once it has passed. Call only when
    /// all serving data nodes have applied the `stored` configuration.
    static Optional<Store> retire(RuntimeConfig stored, Duration grace, Instant now) {
        for (Map.Entry<String, AclUser> user : stored.users().entrySet()) {
            List<AclUser.Password> before = user.getValue().passwords();
            Stream<AclUser.Password> earlier = before.stream()
                    .skip(1)
                    .map(each ->
                            new AclUser.Password(each.hash(), each.replacedAt().or(() -> Optional.of(now))))
                    .filter(each -> each.replacedAt().orElseThrow().plus(grace).isAfter(now));
            List<AclUser.Password> after =
                    Stream.concat(before.stream().limit(1), earlier).toList();
            if (!after.equals(before)) {
                String message = after.size() < before.size()
                        ? "an earlier password is no longer accepted"
                        : "the nodes accept the new password, and the old one for " + grace.toSeconds() + " s more";
                RuntimeConfig next =
                        stored.withUser(user.getKey(), user.getValue().withPasswords(after));
                return Optional.of(new Store(next, Reason.SECRET_ROTATED, "User " + user.getKey() + ": " + message));
            }
        }
        return Optional.empty();
    }

    /// Carries out all new revocations in one step, so that no revoked user is left to create another. Call only when
    /// [#begin] has nothing to do. It waits for no data node, and skips a user whose new password cannot be read.
    ///
    /// @param isInternalPending whether the internal password is yet to be replaced. Its holder can still connect
    /// as     any user, so the revocation gets an interim id, and is repeated when that password is gone
    static Optional<Store> revoke(RuntimeConfig stored, DesiredRuntimeConfig desired, boolean isInternalPending) {
        RuntimeConfig next = stored;
        List<String> names = new ArrayList<>();
        for (String name : stored.users().keySet()) {
            String done = stored.revocations().get(name);
            Optional<String> id = desired.revocations()
                    .id(name)
                    .filter(requested -> !requested.equals(done))
                    .map(requested -> isInternalPending ? requested + INTERIM : requested);
            if (id.isPresent() && !id.get().equals(done) && desired.passwords().containsKey(name)) {
                next = next.withRevocation(name, id.get());
                names.add(name);
            }
        }
        String message = "Revoked " + String.join(", ", names) + ": earlier passwords and open connections end";
        return names.isEmpty() ? Optional.empty() : Optional.of(new Store(next, Reason.SECRET_ROTATED, message));
    }

    static Optional<Instant> nextEndOfGrace(RuntimeConfig stored, Duration grace, Instant now) {
        return stored.users().values().stream()
                .flatMap(account -> account.passwords().stream())
                .flatMap(password -> password.replacedAt().stream())
                .map(at -> at.plus(grace))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /// Returns the next step in rotating the internal password, with which the operator and the data nodes
    /// authenticate to each other. Call only when every data node has applied the `stored` configuration.
    static Optional<Store> ofInternalPassword(RuntimeConfig stored, String wanted) {
        List<String> present = stored.setPasswords();
        if (present.equals(List.of(wanted))) {
            return Optional.empty();
        }
        if (present.isEmpty() || present.getFirst().equals(wanted)) {
            return Optional.of(new Store(
                    stored.withSetPasswords(wanted),
                    Reason.SECRET_ROTATED,
                    "The operator and the nodes log in with their new password"));
        }
        String proven = present.getFirst();
        return Optional.of(new Store(
                present.contains(wanted)
                        ? stored.withSetPasswords(wanted, proven)
                        : stored.withSetPasswords(proven, wanted)));
    }
}
