package dev.rappel.modules.etcd.format.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.testkit.TestCa;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ValidityTest {
    private static final Duration VALID = Duration.ofDays(9);
    private static final Duration EXPIRED = Duration.ofDays(-1);

    /** R is the root, M the intermediate, L the leaf and O another root. Those in lower case have expired. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        LM,  R,
        LMr, R,
        LmM, R,
        LMo, R,
        Lm,  M,
        LM,  rR,
        LM,  oR,
        lM,  R,  peer-cert-file
        Lm,  R,  peer-cert-file
        Lm,  '', peer-cert-file
        LM,  r,  peer-trusted-ca-file
        LM,  rO, peer-trusted-ca-file
        """)
    void only_a_certificate_that_is_needed_expires_its_file(String chain, String cas, @Nullable String expected)
            throws Exception {
        TestCa root = new TestCa("root");
        TestCa middle = new TestCa("middle");
        TestCa other = new TestCa("other");
        Map<Character, String> pem = new HashMap<>();
        for (Duration left : List.of(VALID, EXPIRED)) {
            String names = left.isNegative() ? "rmlo" : "RMLO";
            pem.put(names.charAt(0), root.certificate(root, left));
            pem.put(names.charAt(1), middle.certificate(root, left));
            pem.put(names.charAt(2), middle.issue("h1", left).certificate());
            pem.put(names.charAt(3), other.certificate(other, left));
        }
        Function<String, TlsFile> file = letters -> new TlsFile(
                letters,
                letters.chars().mapToObj(letter -> pem.get((char) letter)).collect(Collectors.joining()));
        MemberTls tls =
                MemberTls.of(Map.of("peer-cert-file", file.apply(chain), "peer-trusted-ca-file", file.apply(cas)));
        assertThat(tls.faults(TlsFault.Kind.EXPIRED, Instant.now()))
                .map(TlsFault::option)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @Test
    void a_key_must_fit_the_cipher_suites() throws Exception {
        MemberTls tls = MemberTls.of(Map.of(
                "cert-file",
                new TlsFile("a.pem", new TestCa("ca").issue("h1", VALID).certificate())));
        assertThat(tls.faults(Instant.now(), Optional.of("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")))
                .isEmpty();
        assertThat(tls.faults(Instant.now(), Optional.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")))
                .map(TlsFault::kind)
                .containsExactly(TlsFault.Kind.UNSUITED_KEY);
    }
}
