package dev.rappel.modules.etcd.format.tls;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares Rappel's reading with the verdicts that {@link TlsOracleIT} has recorded from the real binaries. */
final class TlsFormsTest {
    private static SortedMap<String, TlsForms.TlsSet> forms;

    @BeforeAll
    static void generate() throws Exception {
        forms = new TlsForms().all();
    }

    @Test
    void every_form_is_judged_as_etcd_judges_it() throws Exception {
        List<String> verdicts = forms.entrySet().stream()
                .map(form -> TlsOracleIT.line(form.getKey(), form.getValue().areUsable())
                        .strip())
                .toList();
        assertThat(verdicts).containsExactlyInAnyOrderElementsOf(Files.readAllLines(TlsOracleIT.VERDICTS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ca bom                   | ca.pem: etcd skips the block at line 1, which begins with a byte order mark
        ca bom-hides-needed      | byte order mark
        cert bom-with-ca         | cert.pem: etcd skips the block at line 1, which begins with a byte order mark
        ca twice-without-newline | markers on lines of their own
        key indented             | key.pem: etcd skips the block at line 1, which is indented
        ca utf-16                | UTF-16
        cert der                 | binary
        ca with-key              | is a private key
        key encrypted            | is encrypted
        key after-another-key    | key.pem does not match the certificate cert.pem
        cert negative-serial     | negative serial number
        type secp256k1           | unsupported curve
        """)
    void a_message_names_the_file_and_its_flaw(String form, String expected) {
        assertThat(requireNonNull(forms.get(form)).faults())
                .first()
                .extracting(TlsFault::what)
                .asString()
                .contains(expected);
    }

    @Test
    void no_message_quotes_a_key() {
        String line = requireNonNull(forms.get("clean")).key().lines().toList().get(1);
        forms.values().forEach(files -> assertThat(files.faults().toString()).doesNotContain(line.substring(48)));
    }
}
