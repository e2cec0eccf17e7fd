package dev.rappel.engine.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class OpenSshLogTest {
    private static final String CERTIFICATE =
            "debug1: Server host certificate: ssh-ed25519-cert-v01@openssh.com SHA256:abc, serial 0";
    private static final String PRINCIPAL = "debug2: Server host certificate hostname: web1";
    private static final String TRUSTED = "debug1: Host 'web1' is known and matches the ED25519-CERT host certificate.";
    private static final String INTERACTIVE = "debug1: Next authentication method: keyboard-interactive";
    private static final String CHALLENGE = "debug2: input_userauth_info_req: num_prompts 1";
    private static final String CONTINUE = "debug1: Authentications that can continue: password";

    private static OpenSshLog log(String... lines) {
        OpenSshLog log = new OpenSshLog();
        List.of(lines).forEach(log::add);
        return log;
    }

    @Test
    void only_a_certificates_own_principals_count() {
        assertThat(log(CERTIFICATE, PRINCIPAL, TRUSTED).certificateNamesNoHost())
                .isFalse();
        assertThat(log(CERTIFICATE, PRINCIPAL, TRUSTED, CERTIFICATE, TRUSTED).certificateNamesNoHost())
                .as("after those of a jump host")
                .isTrue();
        assertThat(log(CERTIFICATE, TRUSTED, PRINCIPAL, TRUSTED).certificateNamesNoHost())
                .as("before a banner that imitates them")
                .isTrue();
    }

    @Test
    void a_factor_is_rejected_only_if_it_was_asked_for_and_has_not_succeeded() {
        assertThat(log(INTERACTIVE, CHALLENGE, CONTINUE).factorRejected()).isTrue();
        assertThat(log(INTERACTIVE, CONTINUE).factorRejected()).isFalse();
        assertThat(log(
                                INTERACTIVE,
                                CHALLENGE,
                                "Authenticated using \"keyboard-interactive\" with partial success.",
                                CONTINUE)
                        .factorRejected())
                .isFalse();
    }
}
