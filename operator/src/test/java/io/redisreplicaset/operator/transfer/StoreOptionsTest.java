package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Tests the choice of a store, and `--path` as people paste it.
final class StoreOptionsTest {
    private static final String AZURE = "--azure-account=acct --azure-container=backups";

    private static StoreOptions options(String arguments) {
        return CommandLine.populateCommand(new StoreOptions(), arguments.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod/shop", "/prod//shop/", "./prod/shop", " \"prod/shop/\"\r\n", "‘prod/shop’"})
    void stray_slashes_quotes_and_spaces_are_ignored_in_every_store(String pasted) throws IOException {
        for (String store : List.of("--folder=/store", "--bucket=backups", "--gcs-bucket=backups", AZURE)) {
            assertThat(options(store).path(pasted)).isEqualTo("prod/shop");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--folder=/store, /store/prod/shop/",
        "--folder=/store/, file:///store/prod/shop",
        "--folder=/store, PVC backups: prod/shop",
        "--bucket=backups, s3://backups/prod/shop/",
        "--bucket=backups, gs://backups/prod/shop",
        "--bucket=backups, https://backups.s3.eu-west-1.amazonaws.com/prod/shop?X-Amz-Signature=1",
        "--bucket=backups, https://s3.eu-west-1.amazonaws.com/backups/prod/shop",
        "--bucket=backups, https://s3.eu-west-1.example.com/backups/prod/shop",
        "--bucket=backups, https://backups.minio.example.com:9000/prod/shop",
        "--bucket=backups, https://backups.example.com/backups/prod/shop",
        "--bucket=prod, https://prod.s3.amazonaws.com/prod/shop",
        "--gcs-bucket=backups, https://storage.googleapis.com/backups/prod/shop",
        AZURE + ", https://acct.blob.core.windows.net/backups/prod%2Fshop?sig=1",
        AZURE + ", http://127.0.0.1:10000/acct/backups/prod/shop",
        AZURE + ", abfss://backups@acct.dfs.core.windows.net/prod/shop",
        AZURE + ", az://backups/prod/shop"
    })
    void a_location_in_the_store_gives_its_path(String store, String pasted) throws IOException {
        assertThat(options(store).path(pasted)).isEqualTo("prod/shop");
    }

    @ParameterizedTest
    @CsvSource({
        "--bucket=backups, s3://other/prod, the bucket backups, s3://other/prod",
        "--bucket=backups, s3://backups/, the bucket backups, s3://backups/",
        "--bucket=backups, https://other.s3.amazonaws.com/backups/prod, the bucket backups,"
                + " https://other.s3.amazonaws.com/backups/prod",
        "--bucket=backups, https://me:secret@host/other/prod?sig=secret, the bucket backups, https://host/other/prod",
        "--bucket=backups, PVC backups: prod, the bucket backups, PVC backups: prod",
        "--folder=/store, s3://backups/prod, the directory /store, s3://backups/prod",
        "--folder=/store, prod/../../etc, the directory /store, prod/../../etc",
        AZURE
                + ", https://other.blob.core.windows.net/backups/prod?sig=secret, the container backups of the account"
                + " acct, https://other.blob.core.windows.net/backups/prod"
    })
    void a_location_elsewhere_is_refused_without_its_credentials(
            String store, String pasted, String root, String shown) {
        assertThatThrownBy(() -> options(store).path(pasted))
                .hasMessage("--path: expected a path inside " + root + ", got '" + shown + "'");
    }

    @ParameterizedTest
    @CsvSource({
        "--region=x, got 0",
        "--folder=/store --gcs-bucket=b, got 2",
        "--azure-account=acct, got one",
        "--bucket=b, got neither",
        AZURE + ", got neither"
    })
    void an_incomplete_or_ambiguous_store_is_refused(String store, String actual) {
        assertThatThrownBy(() -> options(store).open()).hasMessageEndingWith(actual);
    }
}
