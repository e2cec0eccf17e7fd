package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Decides which client logs in, and remembers that for each account, so that no denial is repeated. Thread-safe. */
final class TransportChoice {
    private static final Set<String> PROMPTING_METHODS = Set.of("password", "keyboard-interactive");

    /** What is known about the logins to one account. */
    private static final class Account {
        private final AtomicBoolean begun = new AtomicBoolean();
        private final CountDownLatch firstLogin = new CountDownLatch(1);
        private final AtomicBoolean fellBack = new AtomicBoolean();
        private volatile boolean acceptsSshj;
        private volatile Optional<OpenSshClient.Questions> needsOpenSsh = Optional.empty();
    }

    private final SshjClient sshj;
    private final OpenSshClient openSsh;
    private final SshConfigQuery configuration;
    private final LoginConsole console;
    private final Map<Object, Account> accounts = new ConcurrentHashMap<>();
    private final Set<String> announced = ConcurrentHashMap.newKeySet();

    TransportChoice(SshConfigQuery configuration, KeyPassphraseSource passphrases, LoginConsole console) {
        this.sshj = new SshjClient(passphrases, console);
        this.openSsh = new OpenSshClient(configuration, console);
        this.configuration = configuration;
        this.console = console;
    }

    /** @param limit applies to each client that is tried */
    SshConnection logIn(Hop hop, Duration limit) throws Failure, InterruptedException {
        Account account = accounts.computeIfAbsent(hop.account(), _ -> new Account());
        // The names of one machine would otherwise all be denied at once, which gets this machine banned.
        if (account.begun.getAndSet(true)) {
            account.firstLogin.await();
        }
        try {
            return choose(hop, account, limit);
        } catch (Failure e) {
            Optional<SshConnection> jump = hop.route().jump();
            Optional<SshConnection> unresponsive = jump.isPresent() ? jump.get().firstUnresponsive() : Optional.empty();
            throw unresponsive.isPresent()
                    ? ConnectFailureExplainer.unresponsive(hop.target().name(), unresponsive.get(), e)
                    : e;
        } finally {
            account.firstLogin.countDown();
        }
    }

    SshConnection logInWithOpenSsh(Hop hop, Duration limit) throws Failure, InterruptedException {
        return withOpenSsh(hop, OpenSshClient.Questions.POSSIBLE, limit);
    }

    private SshConnection withOpenSsh(Hop hop, OpenSshClient.Questions questions, Duration limit)
            throws Failure, InterruptedException {
        try {
            return openSsh.logIn(hop, questions, limit);
        } catch (Failure e) {
            // ssh offers an expired certificate without a word.
            List<String> invalid = e.is(SshReason.LOGIN_DENIED) ? sshj.invalidCertificates(hop) : List.of();
            throw invalid.isEmpty()
                    ? e
                    : e.why(e.why() + "; " + String.join("; ", invalid)).help(ConnectFailureExplainer.SIGN_AGAIN_HELP);
        }
    }

    private SshConnection choose(Hop hop, Account account, Duration limit) throws Failure, InterruptedException {
        boolean automatic = hop.target().transport() == SshTransport.AUTO;
        Optional<String> option = hop.settings().needsOpenSsh();
        if (automatic && account.needsOpenSsh.isPresent()) {
            return withOpenSsh(hop, account.needsOpenSsh.get(), limit);
        } else if (isConfiguredForOpenSsh(hop)) {
            if (automatic) {
                announce(hop, option.orElseThrow() + " needs it");
            }
            return logInWithOpenSsh(hop, limit);
        }
        SshjClient.Outcome outcome;
        try {
            outcome = withSshj(hop, account, limit);
        } catch (Failure e) {
            if (e.is(SshReason.NO_COMMON_ALGORITHM)) {
                return fallBack(hop, account, OpenSshClient.Questions.POSSIBLE, e, limit);
            }
            throw option.isPresent() ? e.why(e.why() + "; " + option.get() + " needs the installed ssh") : e;
        }
        return switch (outcome) {
            case SshjClient.LoggedIn(SshConnection connection) -> {
                account.acceptsSshj = true;
                yield connection;
            }
            case SshjClient.Denied denied ->
                fallBack(
                        hop,
                        account,
                        afterDenial(hop, account, denied).orElseThrow(denied::failure),
                        denied.failure(),
                        limit);
        };
    }

    /** A login that has worked before may have used a certificate that has expired since. */
    private SshjClient.Outcome withSshj(Hop hop, Account account, Duration limit) throws Failure, InterruptedException {
        SshjClient.Outcome outcome = sshj.logIn(hop, limit);
        if (account.acceptsSshj && outcome instanceof SshjClient.Denied denied && mayTryAgain(denied)) {
            configuration.forget(hop.target());
            Hop current = hop.with(configuration.read(hop.target(), console));
            if (sshj.hasNewKey(current, denied)) {
                return sshj.logIn(current, limit);
            }
        }
        return outcome;
    }

    private static boolean mayTryAgain(SshjClient.Denied denied) {
        return !denied.sentPassword() && denied.connections() < SshjClient.MAX_CONNECTIONS;
    }

    /** Returns what ssh may ask after a denial; empty if it must not be tried. */
    private Optional<OpenSshClient.Questions> afterDenial(Hop hop, Account account, SshjClient.Denied denied) {
        if (!mayTryAgain(denied)) {
            return Optional.empty();
        } else if (denied.needsFactor()) {
            return Optional.of(OpenSshClient.Questions.EXPECTED);
        } else if (account.acceptsSshj) {
            // The client is not the cause: the host is booting, or a task has broken the login.
            return Optional.empty();
        } else if (denied.allowed().stream().noneMatch(PROMPTING_METHODS::contains)) {
            return Optional.of(OpenSshClient.Questions.POSSIBLE);
        }
        boolean onlyPrompts = PROMPTING_METHODS.containsAll(denied.allowed());
        // As the first of several methods, this one may be a push message, which needs no terminal.
        boolean mayBeSilent = denied.allowed().stream().allMatch("keyboard-interactive"::equals);
        // Where a password merely replaces a key, -k asks once for all hosts. It does not apply to a jump host.
        if (mayBeSilent || ((onlyPrompts || hop.isJump()) && openSsh.canAsk(hop))) {
            return Optional.of(OpenSshClient.Questions.EXPECTED);
        }
        return onlyPrompts ? Optional.empty() : Optional.of(OpenSshClient.Questions.FORBIDDEN);
    }

    private SshConnection fallBack(
            Hop hop, Account account, OpenSshClient.Questions questions, Failure cause, Duration limit)
            throws Failure, InterruptedException {
        // The user's open connection to a jump host needs no further login.
        if (!mayUseOpenSsh(hop)
                || (hop.isJump() && ControlMasterConnection.to(hop.target()).isOpen())) {
            throw cause;
        }
        if (questions == OpenSshClient.Questions.EXPECTED) {
            account.needsOpenSsh = Optional.of(questions);
            announce(hop, "a key is not enough");
            return withOpenSsh(hop, questions, limit);
        }
        if (account.fellBack.getAndSet(true)) {
            throw cause;
        }
        boolean mismatch = cause.is(SshReason.NO_COMMON_ALGORITHM);
        try {
            SshConnection connection = openSsh.logIn(hop, questions, limit);
            account.needsOpenSsh = Optional.of(questions);
            announce(hop, mismatch ? "the built-in client lacks an algorithm" : "the built-in client was denied");
            return connection;
        } catch (Failure e) {
            // If both have failed alike, the built-in client knows more about the cause.
            throw e.is(mismatch ? SshReason.NO_COMMON_ALGORITHM : SshReason.LOGIN_DENIED)
                    ? cause.why(cause.why() + "; the installed ssh failed too")
                            .evidence(Stream.concat(cause.evidence().stream(), e.evidence().stream())
                                    .toList())
                    : e;
        }
    }

    /** Whether the built-in client is not even tried. */
    static boolean isConfiguredForOpenSsh(Hop hop) {
        return hop.target().transport() == SshTransport.SSH
                || (hop.settings().needsOpenSsh().isPresent() && mayUseOpenSsh(hop));
    }

    private static boolean mayUseOpenSsh(Hop hop) {
        return hop.target().transport() == SshTransport.AUTO && OpenSshClient.isInstalled(hop.local());
    }

    /** Prints one line for each reason, however many hosts it applies to. */
    private void announce(Hop hop, String reason) {
        if (announced.add(reason)) {
            console.tell("using the installed ssh for %s and hosts like it: %s"
                    .formatted(hop.target().name(), reason));
        }
    }
}
