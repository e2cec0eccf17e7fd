package dev.rappel.engine.ssh.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Failures by sudo's own words. */
final class SudoShellTest {
    private static String help(String said) {
        return SudoShell.help("ops", "root", "ssh ops@h1 ", said);
    }

    @Test
    void no_password_is_suggested_when_sudo_is_missing() {
        for (String said : new String[] {
            "env: ‘sudo’: No such file or directory",
            "env: »sudo“: Datei oder Verzeichnis nicht gefunden",
            "env: sudo: No such file or directory"
        }) {
            assertThat(SudoShell.reason(said, false)).isEqualTo("sudo is not installed");
            assertThat(help(said)).isEqualTo("install sudo on the host, or log in as root (ansible_user)");
        }
    }

    @Test
    void a_password_is_suggested_only_when_sudo_needs_one() {
        assertThat(help("")).startsWith("give the sudo password with -K");
        assertThat(SudoShell.reason("Sorry, try again.", true)).isEqualTo("sudo rejected the password");
        assertThat(help("Sorry, try again.")).startsWith("give the sudo password with -K");
        String expired = "sudo: Account or password is expired, reset your password and try again";
        assertThat(SudoShell.reason(expired, true)).isEqualTo("sudo reported: " + expired);
        assertThat(help(expired)).isEqualTo("try: ssh ops@h1 sudo -n -u root /bin/sh -c id");
    }

    @Test
    void a_missing_rule_is_recognized_from_sudo_and_from_sudo_rs() {
        for (String said : new String[] {
            "ops is not in the sudoers file.",
            "sudo-rs: I'm sorry ops. I'm afraid I can't do that",
            "sudo-rs: Sorry, user ops may not run sudo on h1."
        }) {
            assertThat(help(said)).startsWith("allow ops to run /bin/sh as root in the host's sudoers");
        }
    }
}
