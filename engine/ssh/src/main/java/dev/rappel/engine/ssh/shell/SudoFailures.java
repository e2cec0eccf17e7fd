package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Explains why sudo has not started a shell. Each cause has its own summary and remedy.
 *
 * @param login the login user
 * @param user the user to become
 * @param commandPrefix makes a command run on the host
 */
record SudoFailures(String host, String login, String user, String commandPrefix) {
    enum Reason implements Failure.Reason {
        WRONG_PASSWORD
    }

    /** The messages of sudo and sudo-rs for an unknown user. */
    private static final Pattern NO_USER = Pattern.compile("unknown user|user '.*' not found");

    /**
     * Matches sudo's messages for a wrong password, but not "reset your password and try again", which indicates an
     * expired account.
     */
    private static final Pattern WRONG_PASSWORD =
            Pattern.compile("(?<!password and )try again|incorrect (password|authentication attempt)");

    /** How sudo, and then sudo-rs, say that no rule allows the command. */
    private static final Pattern NOT_ALLOWED =
            Pattern.compile("not in the sudoers|not allowed to|may not run|I'm afraid I can't do that");

    /** The error that {@code env} prints when sudo is missing, in any language. */
    private static final Pattern NO_SUDO = Pattern.compile("^env: \\W*sudo\\W*: ", Pattern.MULTILINE);

    /** The error of a shell that sudo's {@code noexec} keeps from starting its first program. */
    private static final Pattern NOEXEC = Pattern.compile("/usr/bin/env: .*Permission denied");

    /** sudo prompts before it reveals that no rule allows the command, so a prompt does not prove that one does. */
    Failure noPassword() {
        return failure("sudo needs a password", "")
                .why("none was given, and no rule lets " + login + " run as " + user + " without one")
                .help("give the sudo password with -K or ansible_become_password; to check passwordless sudo: "
                        + testCommand());
    }

    Failure passwordWithheld() {
        return failure("sudo needs a password", "")
                .why("it is not sent to a host whose key has changed")
                .help("verify the host's new key, then replace the old one in known_hosts");
    }

    Failure wrongPassword() {
        return failure("sudo rejected the password", "")
                .reason(Reason.WRONG_PASSWORD)
                .why("it is not the password of " + login + ", or " + login + " has no sudoers entry")
                .help("correct the password that -K or ansible_become_password gives");
    }

    Failure rejectedOn(String other) {
        return failure("the sudo password was not tried", "")
                .why("sudo rejected the password on " + other + ", and more failures could lock the account")
                .help(
                        "correct the password that -K or ansible_become_password gives; if only %s has another, set it for that host"
                                .formatted(other));
    }

    Failure timedOut(Duration timeout, String stderr) {
        return failure("sudo did not respond within " + timeout.toSeconds() + " s", stderr)
                .help("try: " + testCommand());
    }

    /** @param answered whether sudo was sent the password */
    Failure exited(String stderr, boolean answered) {
        if (NO_USER.matcher(stderr).find()) {
            // Not UNREACHABLE: the host is fine, and an earlier task may create the user.
            return Failure.of(Failure.Kind.FAILED, "cannot become " + user)
                    .why("user " + user + " does not exist on the host")
                    .help("check `become_user`, or create the user first");
        }
        if (NO_SUDO.matcher(stderr).find()) {
            return failure("sudo is not installed", stderr)
                    .help("install sudo on the host, or log in as " + user + " (ansible_user)");
        }
        if (stderr.contains("tty to run sudo")) {
            return failure("sudo requires a terminal", stderr)
                    .help("add this to the host's sudoers: Defaults:" + login + " !requiretty");
        }
        if (NOEXEC.matcher(stderr).find()) {
            return failure("sudo does not let its shell run programs", stderr)
                    .help(
                            "add `Defaults:%s !noexec` to the host's sudoers, and remove any NOEXEC tag from the user's rule; verify with: %s"
                                    .formatted(login, testCommand()));
        }
        if (NOT_ALLOWED.matcher(stderr).find()) {
            return failure("sudo does not allow " + login + " to run as " + user, stderr)
                    .why(reported(stderr, answered))
                    .help("allow %s to run /bin/sh as %s in the host's sudoers; verify with: %s"
                            .formatted(login, user, testCommand()));
        }
        if (WRONG_PASSWORD.matcher(stderr).find()) {
            return wrongPassword();
        }
        return failure("sudo failed to start a shell as " + user, stderr)
                .why(reported(stderr, answered))
                .help("try: " + testCommand());
    }

    private static String reported(String stderr, boolean answered) {
        return ShellQuoting.lastLines(stderr, 20).stream()
                .filter(line -> !line.contains("unable to resolve host"))
                .findFirst()
                .map("sudo reported: "::concat)
                .orElse("sudo exited without a message" + (answered ? " after the password" : ""));
    }

    private Failure failure(String what, String stderr) {
        return Failure.of(Failure.Kind.UNREACHABLE, host + ": " + what).evidence(ShellQuoting.lastLines(stderr, 5));
    }

    private String testCommand() {
        return commandPrefix + "sudo -n -u " + user + " /bin/sh -c id";
    }
}
