package dev.rappel.engine.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KnownSecretsTest {
    @Test
    void a_long_text_is_masked_like_its_lines() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.add("marked");
        secrets.add("marked-and-longer");
        secrets.add("never-printed");
        secrets.addInferred("pin", "1234");
        secrets.addPublicNames(List.of("marked.example"));
        String line = "marked-and-longer marked on marked.example, pin=1234, port 1234\n";

        assertThat(secrets.mask(line))
                .isEqualTo("# # on marked.example, pin=#, port 1234\n".replace("#", SecretMasker.MASK));
        assertThat(secrets.mask(line.repeat(100))).isEqualTo(secrets.mask(line).repeat(100));
    }

    @Test
    void a_secret_is_masked_as_it_is_and_as_json_writes_it() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.add("g e\"h\\m");
        assertThat(secrets.mask("-p g e\"h\\m; {\"p\": \"g e\\\"h\\\\m\"}"))
                .doesNotContain("g e")
                .contains("-p ", "{\"p\": \"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            password: a b c                          | password: #
            db.password = "a\\"b"                    | db.password = "#"
            {"apiKey": "abc", "user": "u"}           | {"apiKey": "#", "user": "u"}
            Environment="PGPASSWORD=a b" X=1         | Environment="PGPASSWORD=#" X=1
            ExecStart=app --token abc --port 1       | ExecStart=app --token # --port 1
            <password>abc</password>                 | <password>#</password>
            requirepass abc                          | requirepass #
            masterauth abc                           | masterauth #
            sentinel auth-pass main abc              | sentinel auth-pass main #
            sentinel sentinel-pass abc               | sentinel sentinel-pass #
            wsrep_sst_auth=sst:abc                   | wsrep_sst_auth=#
            j=PlainLoginModule required user_a="b";  | j=PlainLoginModule required user_a="#";
            client-key-data: LS0t                    | client-key-data: #
            client-certificate-data: LS0t            | client-certificate-data: LS0t
            password_file: secret.txt                | password_file: secret.txt
            tls_privatekey: server.key               | tls_privatekey: server.key
            password: server.key                     | password: #
            token_ttl: 1                             | token_ttl: 1
            use_password: true                       | use_password: true
            PasswordAuthentication no                | PasswordAuthentication no
            initial-cluster-token: prod              | initial-cluster-token: prod
            proxy_pass http://backend;               | proxy_pass http://backend;
            """)
    void content_is_masked_by_the_names_of_its_keys(String line, String masked) {
        assertThat(new KnownSecrets().maskContent(line)).isEqualTo(masked.replace("#", SecretMasker.MASK));
    }

    @Test
    void a_known_secret_that_extends_beyond_the_value_of_a_key_is_masked_as_a_whole() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.add("two words");

        assertThat(secrets.maskContent("app --password two words -v")).isEqualTo("app --password •••••• -v");
    }

    @Test
    void a_short_or_common_inferred_value_does_not_garble_other_text() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.addInferred("token", "1");
        secrets.addInferred("db_password", "postgres");

        assertThat(secrets.mask("1 of 12: token=1 postgresql.service postgres"))
                .isEqualTo("1 of 12: token=•••••• postgresql.service ••••••");
    }

    @Test
    void a_diff_lists_a_changed_secret_without_its_values() {
        assertThat(MaskedDiff.of("password=old\nport=1\n", "password=new\nport=1\n", new KnownSecrets()))
                .containsExactly("@@ -1,2 +1,2 @@", "-password=••••••", "+password=••••••", " port=1");
    }

    @Test
    void a_secrets_file_restores_inferred_values_but_holds_no_marked_one(@TempDir Path directory) throws Exception {
        Path journal = directory.resolve("journal");
        KnownSecrets first = new KnownSecrets();
        first.add("made-up-marked");
        first.addInferred("password", "made-up-marked");
        first.addInferred("token", "around-made-up-marked");
        String sealed = first.sealing().mask("made-up-marked around-made-up-marked");
        Files.writeString(directory.resolve("journal.secrets"), "{\"digest\": \"torn");
        new SecretsFile(journal, first).keep(sealed);

        KnownSecrets second = new KnownSecrets();
        new SecretsFile(journal, second).load();

        assertThat(directory.resolve("journal.secrets")).content().doesNotContain("made-up-marked");
        assertThat(second.mask(second.unseal(sealed))).isEqualTo("•••••• around-••••••");
        second.add("made-up-marked");
        assertThat(second.unseal(sealed)).isEqualTo("made-up-marked around-made-up-marked");
    }
}
