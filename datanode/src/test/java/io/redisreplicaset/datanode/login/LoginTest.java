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
    void two_who_know_the_password_believe_each_other() {
        LoginCall call = ours.call(ADDRESS);
        LoginChallenge challenge = answerTo(call, sameElsewhere, ADDRESS);

        List<String> proof = call.proof(challenge.reply()).orElseThrow();

        assertThat(proof).startsWith("AUTH", "replicaset:node", "PROOF-1");
        assertThat(challenge.verify(bytes(proof.getLast()))).isTrue();
    }

    @Test
    void a_caller_says_nothing_to_a_node_with_another_password() {
        LoginCall call = ours.call(ADDRESS);
        String reply = answerTo(call, another, ADDRESS).reply();

        assertThat(call.proof(reply)).isEmpty();
    }

    @Test
    void a_caller_says_nothing_to_a_stranger_who_asked_a_node_at_another_address() {
        LoginCall call = ours.call(ADDRESS);
        String passedOn = answerTo(call, sameElsewhere, "10.0.0.2:6379").reply();

        assertThat(call.proof(passedOn)).isEmpty();
    }

    @Test
    void a_caller_takes_no_old_proof() {
        LoginCall earlier = ours.call(ADDRESS);
        String recorded = answerTo(earlier, sameElsewhere, ADDRESS).reply();
        assertThat(earlier.proof(recorded)).isPresent();

        assertThat(ours.call(ADDRESS).proof(recorded)).isEmpty();
    }

    @Test
    void a_node_takes_no_old_proof_and_not_its_own() {
        LoginCall call = ours.call(ADDRESS);
        String answer = answerTo(call, sameElsewhere, ADDRESS).reply();
        String recorded = call.proof(answer).orElseThrow().getLast();

        LoginChallenge next = answerTo(call, sameElsewhere, ADDRESS);

        assertThat(next.verify(bytes(recorded))).isFalse();
        assertThat(next.verify(bytes(next.reply().split(" ", -1)[2]))).isFalse();
    }

    @Test
    void a_caller_takes_no_answer_of_another_form() {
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
    void proofs_are_those_of_the_protocol(String line) {
        String[] vector = line.split("\t", -1);
        byte[] key = bytes(vector[0]);

        assertThat(InternalPassword.proof(key, "node", vector[1], vector[2], vector[3]))
                .isEqualTo(vector[4]);
        assertThat(InternalPassword.proof(key, "caller", vector[1], vector[2], vector[3]))
                .isEqualTo(vector[5]);
    }

    @Test
    void a_caller_in_a_rotation_logs_in_by_either_password_and_afterwards_by_the_new_one_alone() {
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
    void a_login_that_has_begun_outlives_a_step_of_the_rotation() {
        LoginCall call = ours.call(ADDRESS);
        LoginChallenge challenge = answerTo(call, sameElsewhere, ADDRESS);

        sameElsewhere.replace(List.of("next", "of-the-set"));

        assertThat(challenge.verify(
                        bytes(call.proof(challenge.reply()).orElseThrow().getLast())))
                .isTrue();
    }

    /// The derived passwords were computed with Python's hmac module.
    @Test
    void each_user_has_a_password_that_opens_no_other() {
        Map<InternalUser, String> passwords = Map.of(
                InternalUser.OPERATOR, "of-the-set",
                InternalUser.NODE, "ec3bb45d69dfcaeca3e77575880dc6c6ef22bef3ad300c2dc262dce252e84af2",
                InternalUser.BACKUP, "b2290516218c7a8f7374f08c90e3eee9e9d8b9cf15bfa6fabf9303041c9dde0e");

        passwords.forEach((owner, password) -> assertThat(InternalUser.values())
                .filteredOn(user -> ours.is(user, bytes(password)))
                .containsExactly(owner));
    }

    @Test
    void unseals_nothing_that_was_not_sealed() {
        for (String text : List.of("", "?", "AAAA", "A".repeat(16), "A".repeat(20), "A".repeat(80))) {
            assertThat(ours.unseal(text)).as(text).isEmpty();
        }
    }
}
