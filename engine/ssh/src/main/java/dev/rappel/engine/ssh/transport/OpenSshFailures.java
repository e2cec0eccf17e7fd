package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.transport.OpenSshLog.Finding;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.time.Duration;
import java.util.Optional;

/** Explains why the installed ssh has not logged in, with the same reasons as for the built-in client. */
record OpenSshFailures(ConnectFailureExplainer explainer, OpenSshLog log, SignOnOutput output) {
    /** Returns an objection to a host key that ssh itself may accept. */
    Optional<Failure> hostKeyObjection() {
        if (log.has(Finding.REVOKED_KEY)) {
            return Optional.of(explainer
                    .failure(SshReason.HOST_KEY)
                    .why("its host key " + log.detail(Finding.HOST_KEY) + " is revoked")
                    .help("generate a new host key; a revoked key is never accepted"));
        }
        if (log.certificateNamesNoHost() && explainer.settings().strictness() != SshSettings.Strictness.OFF) {
            return Optional.of(explainer
                    .failure(SshReason.HOST_KEY)
                    .why("its certificate was rejected: it has no principals (ssh-keygen -n)")
                    .help("have your CA sign the host key again, with the host's names"));
        }
        return Optional.empty();
    }

    Failure timedOut(Duration limit) {
        return log.has(Finding.GREETED)
                ? explainer.slowLogin(limit)
                : log.has(Finding.TCP_CONNECTED) && explainer.jump().isEmpty()
                        ? explainer.unresponsive(limit)
                        : explainer.noAnswer(limit);
    }

    Failure unanswered(String question, boolean asked) {
        return explainer
                .failure(SshReason.PASSWORD_REQUIRED)
                .why((log.has(Finding.PARTIAL_SUCCESS) ? "the host requires a second authentication method; " : "")
                        + "ssh asked \"" + question.strip()
                        + (asked ? "\", and got no answer" : "\", but no terminal is available"))
                .help(
                        asked
                                ? "run the command again; ansible_timeout allows more time to answer"
                                : SshLogin.PROMPT.matcher(question).matches()
                                        ? ConnectFailureExplainer.PASSWORD_HELP
                                        : "run the command in a terminal");
    }

    Failure denied() {
        if (log.has(Finding.NO_LOGINS)) {
            return explainer.connectionLost(log.detail(Finding.NO_LOGINS));
        } else if (log.has(Finding.NO_PASSPHRASE) && !log.factorRejected()) {
            String key = log.detail(Finding.NO_PASSPHRASE);
            return explainer
                    .failure(SshReason.LOGIN_DENIED)
                    .why("the passphrase of " + key + " is missing or wrong")
                    .help("ssh-add " + ShellWords.quote(key));
        }
        return explainer
                .failure(SshReason.LOGIN_DENIED)
                .why("user " + explainer.settings().user() + " was denied"
                        + (log.factorRejected()
                                ? ": the host rejected the password or second factor"
                                : "; the host allows " + log.detail(Finding.CONTINUED)))
                .help("try: " + explainer.sshCommand());
    }

    Failure exited() {
        if (!log.has(Finding.GREETED)) {
            return notGreeted();
        } else if (log.has(Finding.NO_ALGORITHM)) {
            return explainer
                    .failure(SshReason.NO_COMMON_ALGORITHM)
                    .why(log.detail(Finding.NO_ALGORITHM))
                    .help("allow a common algorithm in your ssh configuration or the host's sshd_config");
        } else if (log.has(Finding.REJECTED_KEY)) {
            return rejectedKey();
        } else if (log.has(Finding.SILENT)) {
            return explainer.slowLogin(OpenSshOptions.silenceLimit(explainer.settings()));
        }
        return log.has(Finding.DENIED) ? denied() : explainer.connectionLost(lastLine());
    }

    private Failure notGreeted() {
        Optional<String> proxy = explainer.settings().proxyCommand();
        String banner = log.detail(Finding.FOREIGN_BANNER);
        if (log.has(Finding.NOT_FORWARDED)) {
            return explainer.unreachableFromJump("the host is down or has refused, or forwarding is forbidden");
        } else if (!log.has(Finding.TCP_CONNECTED)) {
            return notConnected();
        } else if (proxy.isPresent()) {
            // ssh's own last lines only say that the command has ended.
            return explainer.proxyCommand(
                    proxy.get(),
                    output.last(8).stream()
                            .filter(line -> !line.matches(
                                    "(kex_exchange_identification:|banner exchange:|Connection closed by UNKNOWN).*"))
                            .toList());
        }
        return explainer.withoutGreeting(banner);
    }

    private Failure notConnected() {
        if (log.has(Finding.UNRESOLVED)) {
            return explainer.unresolved();
        } else if (log.has(Finding.REFUSED)) {
            return explainer.refused();
        }
        return log.has(Finding.NO_ROUTE) ? explainer.noRoute(log.detail(Finding.NO_ROUTE)) : notStarted(lastLine());
    }

    Failure notStarted(String why) {
        return explainer
                .failure(SshReason.CONFIGURATION)
                .why("cannot use the installed ssh: " + why)
                .help("try: " + explainer.sshCommand() + "; or set " + SshTransport.VARIABLE + " to sshj");
    }

    private Failure rejectedKey() {
        Failure failure = explainer.failure(SshReason.HOST_KEY);
        String fingerprint = log.detail(Finding.HOST_KEY);
        String add = explainer.sshCommand() + " once, and answer yes";
        if (log.has(Finding.CHANGED_KEY)) {
            return failure.why("its host key has changed: it presented " + fingerprint + ", but "
                            + log.detail(Finding.OFFENDING_ENTRY) + " has another" + explainer.ignoredVariable())
                    .help("if the host was reinstalled, remove that line; then " + add
                            + ". If not, someone may be intercepting the connection");
        } else if (log.has(Finding.UNKNOWN_KEY)) {
            return failure.why(explainer.unknownKey(
                            Optional.of(log.detail(Finding.INVALID_CERTIFICATE)).filter(problem -> !problem.isEmpty())))
                    .help("if " + fingerprint + " is correct: " + add);
        }
        return failure.why("its host key cannot be verified: " + output.last(2).getFirst())
                .help("try: " + explainer.sshCommand());
    }

    private String lastLine() {
        return output.last(1).stream().findFirst().orElse("ssh has exited");
    }
}
