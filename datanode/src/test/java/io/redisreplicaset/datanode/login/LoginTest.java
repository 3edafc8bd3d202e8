package io.redisreplicaset.datanode.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class LoginTest {
    private static final String ADDRESS = "10.0.0.1:6379";

    private final InternalPassword ours = new InternalPassword("of-the-set", new Random(1));
    private final InternalPassword sameElsewhere = new InternalPassword("of-the-set", new Random(2));
    private final InternalPassword another = new InternalPassword("of-another-set", new Random(3));

    private static LoginChallenge answerTo(LoginCall call, InternalPassword password, String address) {
        return password.challenge(InternalUser.NODE, address, call.hello().getLast());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void a_login_under_way_fails_once_its_password_is_removed() {
        LoginCall call = ours.call(ADDRESS);
        LoginChallenge challenge = answerTo(call, sameElsewhere, ADDRESS);
        byte[] proof = bytes(call.proof(challenge.reply()).orElseThrow().getLast());

        sameElsewhere.replace(List.of("next", "of-the-set"));
        assertThat(challenge.verify(proof)).as("during the rotation").isTrue();

        sameElsewhere.replace(List.of("next"));
        assertThat(challenge.verify(proof)).isFalse();
    }

    @Test
    void peers_with_the_same_password_authenticate_each_other() {
        LoginCall call = ours.call(ADDRESS);
        LoginChallenge challenge = answerTo(call, sameElsewhere, ADDRESS);

        List<String> proof = call.proof(challenge.reply()).orElseThrow();

        assertThat(proof).startsWith("AUTH", "replicaset:node", "PROOF-1");
        assertThat(challenge.verify(bytes(proof.getLast()))).isTrue();
    }

    @Test
    void the_client_sends_no_proof_to_a_server_with_a_different_password() {
        LoginCall call = ours.call(ADDRESS);
        String reply = answerTo(call, another, ADDRESS).reply();

        assertThat(call.proof(reply)).isEmpty();
    }

    @Test
    void the_client_rejects_a_challenge_relayed_from_another_address() {
        LoginCall call = ours.call(ADDRESS);
        String passedOn = answerTo(call, sameElsewhere, "10.0.0.2:6379").reply();

        assertThat(call.proof(passedOn)).isEmpty();
    }

    @Test
    void the_client_rejects_a_replayed_server_proof() {
        LoginCall earlier = ours.call(ADDRESS);
        String recorded = answerTo(earlier, sameElsewhere, ADDRESS).reply();
        assertThat(earlier.proof(recorded)).isPresent();

        assertThat(ours.call(ADDRESS).proof(recorded)).isEmpty();
    }

    @Test
    void the_server_rejects_replayed_and_reflected_proofs() {
        LoginCall call = ours.call(ADDRESS);
        String answer = answerTo(call, sameElsewhere, ADDRESS).reply();
        String recorded = call.proof(answer).orElseThrow().getLast();

        LoginChallenge next = answerTo(call, sameElsewhere, ADDRESS);

        assertThat(next.verify(bytes(recorded))).isFalse();
        assertThat(next.verify(bytes(next.reply().split(" ", -1)[2]))).isFalse();
    }

    @Test
    void the_client_rejects_a_malformed_challenge() {
        LoginCall call = ours.call(ADDRESS);
        String reply = answerTo(call, sameElsewhere, ADDRESS).reply();

        for (String wrong : List.of("", "OK", "PROOF-1", reply + " ", reply + "0", reply.substring(1))) {
            assertThat(call.proof(wrong)).as("'%s'", wrong).isEmpty();
        }
    }

    static Stream<String> vectors() throws IOException {
        try (InputStream in = Objects.requireNonNull(LoginTest.class.getResourceAsStream("/resp/login-1.tsv"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().filter(line -> !line.startsWith("#"));
        }
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void proofs_match_the_protocol_test_vectors(String line) {
        String[] vector = line.split("\t", -1);
        byte[] key = bytes(vector[0]);

        assertThat(InternalPassword.proof(key, "node", vector[1], vector[2], vector[3]))
                .isEqualTo(vector[4]);
        assertThat(InternalPassword.proof(key, "caller", vector[1], vector[2], vector[3]))
                .isEqualTo(vector[5]);
    }

    @Test
    void both_passwords_work_during_a_rotation_and_only_the_new_one_afterwards() {
        ours.replace(List.of("of-the-set", "of-another-set"));
        for (InternalPassword node : List.of(sameElsewhere, another)) {
            LoginCall call = ours.call(ADDRESS);
            LoginChallenge challenge = answerTo(call, node, ADDRESS);
            assertThat(challenge.verify(
                            bytes(call.proof(challenge.reply()).orElseThrow().getLast())))
                    .isTrue();
        }

        ours.replace(List.of("of-another-set"));

        LoginCall call = ours.call(ADDRESS);
        assertThat(call.proof(answerTo(call, sameElsewhere, ADDRESS).reply())).isEmpty();
        assertThat(ours.is(InternalUser.OPERATOR, bytes("of-the-set"))).isFalse();
    }

    @Test
    void a_login_in_progress_survives_a_password_rotation() {
        LoginCall call = ours.call(ADDRESS);
        LoginChallenge challenge = answerTo(call, sameElsewhere, ADDRESS);

        sameElsewhere.replace(List.of("next", "of-the-set"));

        assertThat(challenge.verify(
                        bytes(call.proof(challenge.reply()).orElseThrow().getLast())))
                .isTrue();
    }

    /// The derived passwords were computed with Python's hmac module.
    @Test
    void the_password_of_one_internal_user_is_invalid_for_the_others() {
        Map<InternalUser, String> passwords = Map.of(
                InternalUser.OPERATOR, "of-the-set",
                InternalUser.NODE, "ec3bb45d69dfcaeca3e77575880dc6c6ef22bef3ad300c2dc262dce252e84af2",
                InternalUser.BACKUP, "b2290516218c7a8f7374f08c90e3eee9e9d8b9cf15bfa6fabf9303041c9dde0e");

        passwords.forEach((owner, password) -> assertThat(InternalUser.values())
                .filteredOn(user -> ours.is(user, bytes(password)))
                .containsExactly(owner));
    }

    @Test
    void decryption_rejects_invalid_ciphertext() {
        for (String text : List.of("", "?", "AAAA", "A".repeat(16), "A".repeat(20), "A".repeat(80))) {
            assertThat(ours.unseal(text)).as(text).isEmpty();
        }
    }
}
