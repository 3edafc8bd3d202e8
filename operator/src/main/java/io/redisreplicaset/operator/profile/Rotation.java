package io.redisreplicaset.operator.profile;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.profile.ProfileStep.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// From one password to the next, so that nobody is refused on the way.
///
/// ```
///   a user:   old ──► new, old ──all that serve have it──► published ──the grace ends──► new
///   the set:  old ──► old, new ──all have it──► new, old ──all have it──► new
/// ```
/// A node proves itself with the first password of the set, and believes any. So two nodes that are one step apart can
/// log in at each other, and no step is taken before every node has the one before.
final class Rotation {
    private Rotation() {}

    /// Adds a user's new password, requires a password again, or removes a user. No node can refuse that, and none
    /// is waited for.
    static Optional<Store> begin(Profile stored, ProfileWish wish) {
        for (Map.Entry<String, Account> user : stored.users().entrySet()) {
            String name = user.getKey();
            if (!wish.rules().containsKey(name)) {
                return Optional.of(
                        new Store(stored.withoutUser(name), Reason.CONFIG_APPLIED, "User " + name + " is removed"));
            }
            if (user.getValue().isPasswordless() && !wish.isPasswordless(name)) {
                Profile closed = stored.withUser(name, user.getValue().withPasswordless(false));
                return Optional.of(
                        new Store(closed, Reason.CONFIG_APPLIED, "User " + name + " needs a password again"));
            }
            Account next = wish.withPassword(name, user.getValue());
            if (!next.equals(user.getValue())) {
                return Optional.of(new Store(stored.withUser(name, next)));
            }
        }
        return Optional.empty();
    }

    /// Begins or ends the grace of a user's earlier passwords. All nodes that serve must have the stored profile.
    static Optional<Store> retire(Profile stored, Duration grace, Instant now) {
        for (Map.Entry<String, Account> user : stored.users().entrySet()) {
            List<Account.Password> before = user.getValue().passwords();
            Stream<Account.Password> earlier = before.stream()
                    .skip(1)
                    .map(each ->
                            new Account.Password(each.hash(), each.replacedAt().or(() -> Optional.of(now))))
                    .filter(each -> each.replacedAt().orElseThrow().plus(grace).isAfter(now));
            List<Account.Password> after =
                    Stream.concat(before.stream().limit(1), earlier).toList();
            if (!after.equals(before)) {
                String news = after.size() < before.size()
                        ? "an earlier password is no longer taken"
                        : "the nodes take the new password, and the old one for " + grace.toSeconds() + " s more";
                Profile next = stored.withUser(user.getKey(), user.getValue().withPasswords(after));
                return Optional.of(new Store(next, Reason.SECRET_ROTATED, "User " + user.getKey() + ": " + news));
            }
        }
        return Optional.empty();
    }

    static Optional<Instant> nextEndOfGrace(Profile stored, Duration grace, Instant now) {
        return stored.users().values().stream()
                .flatMap(account -> account.passwords().stream())
                .flatMap(password -> password.replacedAt().stream())
                .map(at -> at.plus(grace))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /// The next step towards the wanted password of the set. Every node must have the stored profile.
    static Optional<Store> ofTheSet(Profile stored, String wanted) {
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
