package dev.rappel.engine.download;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChecksumFormsTest {
    private static final String SUM = "ab".repeat(32);

    private static ChecksumFile parse(String lines) {
        return ChecksumFile.parse(lines.replace("SUM", SUM).replace("OTHER", "cd".repeat(32)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SUM  a.tgz",
                "SUM *releases/a.tgz\r\n",
                "SUM\t.\\out\\a.tgz",
                "SHA256 (/tmp/a.tgz) = SUM",
                "SHA2-256(a.tgz)= SUM",
                "a.tgz: SUM",
                "SUM\u00a0 a.tgz",
                "OTHER  old/a.tgz\nSUM  a.tgz\nOTHER  older/a.tgz"
            })
    void a_usual_form_is_used(String lines) {
        assertThat(parse(lines).of("a.tgz")).contains(SUM);
        assertThat(parse(lines).flawFor("a.tgz")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SUMf  a.tgz\nOTHER  b.tgz",
                "SUM  a.tgz\nOTHER  a.tgz",
                "SUM  A.TGZ",
                "SUM  a.tgz # checked",
                "<html>Not found</html>"
            })
    void any_other_mention_blocks(String lines) {
        assertThat(parse(lines).flawFor("a.tgz")).isPresent();
    }

    @Test
    void a_list_of_other_files_does_not() {
        assertThat(parse("-----BEGIN PGP SIGNED MESSAGE-----\nSUM  a.tgz.sig\nbroken b.tgz")
                        .flawFor("a.tgz"))
                .isEmpty();
    }
}
