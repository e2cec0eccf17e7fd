package dev.rappel.engine.ssh.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failures by sudo's own words. */
final class SudoFailuresTest {
    private final SudoFailures failures = new SudoFailures("h1", "ops", "root", "ssh ops@h1 ");

    @Test
    void no_password_is_suggested_when_sudo_is_missing() {
        for (String said : new String[] {
            "env: ‘sudo’: No such file or directory",
            "env: »sudo“: Datei oder Verzeichnis nicht gefunden",
            "env: sudo: No such file or directory"
        }) {
            Failure failure = failures.exited(said, false);
            assertThat(failure.what()).isEqualTo("h1: sudo is not installed");
            assertThat(failure.help()).isEqualTo("install sudo on the host, or log in as root (ansible_user)");
        }
    }

    @Test
    void a_password_is_asked_for_only_when_none_was_given() {
        assertThat(failures.noPassword().what()).isEqualTo("h1: sudo needs a password");
        assertThat(failures.noPassword().help()).startsWith("give the sudo password with -K");
        assertThat(failures.passwordWithheld().help()).contains("known_hosts").doesNotContain("-K");

        Failure wrong = failures.exited("Sorry, try again.", true);
        assertThat(wrong.what()).isEqualTo("h1: sudo rejected the password");
        assertThat(wrong.help()).startsWith("correct the password");
    }

    @Test
    void other_causes_are_blamed_on_neither_the_password_nor_the_rules() {
        String said = "sudo: Account or password is expired, reset your password and try again";
        Failure expired = failures.exited(said, true);
        assertThat(expired.getMessage()).isEqualTo("h1: sudo failed to start a shell as root: sudo reported: " + said);
        assertThat(expired.help()).isEqualTo("try: ssh ops@h1 sudo -n -u root /bin/sh -c id");
        assertThat(failures.exited("sudo: sorry, you must have a tty to run sudo", false)
                        .what())
                .isEqualTo("h1: sudo requires a terminal");
        assertThat(failures.timedOut(Duration.ofSeconds(45), "").what())
                .isEqualTo("h1: sudo did not respond within 45 s");
    }

    @Test
    void a_missing_rule_is_recognized_from_sudo_and_from_sudo_rs() {
        for (String said : new String[] {
            "ops is not in the sudoers file.",
            "sudo-rs: I'm sorry ops. I'm afraid I can't do that",
            "sudo-rs: Sorry, user ops may not run sudo on h1."
        }) {
            Failure failure = failures.exited(said, false);
            assertThat(failure.what()).isEqualTo("h1: sudo does not allow ops to run as root");
            assertThat(failure.help()).startsWith("allow ops to run /bin/sh as root in the host's sudoers");
        }
    }

    @Test
    void noexec_is_named_with_a_test_that_uses_sudo() {
        for (String stderr : List.of(
                "sh: 1: exec: /usr/bin/env: Permission denied", "sh: line 1: /usr/bin/env: Permission denied")) {
            assertThat(failures.exited(stderr, false).help())
                    .contains("Defaults:ops !noexec")
                    .endsWith("ssh ops@h1 sudo -n -u root /bin/sh -c id");
        }
    }
}
