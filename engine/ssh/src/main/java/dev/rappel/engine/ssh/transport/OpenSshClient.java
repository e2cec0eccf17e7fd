package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.module.LoginReason;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SearchPath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs in with the installed ssh, and stops before repeated failures can lock an account. Thread-safe. */
final class OpenSshClient {
    /** Whether a host may ask for a password or a second factor. */
    enum Questions {
        FORBIDDEN,
        POSSIBLE,
        EXPECTED
    }

    /** @param isFinal whether the account is not tried again */
    private record Rejection(Failure failure, boolean isFinal) {}

    private final SshConfigQuery configuration;
    private final LoginConsole console;
    private final LoginAnswers answers;
    private final Map<Object, Rejection> rejections = new ConcurrentHashMap<>();
    private final Set<Object> admitted = ConcurrentHashMap.newKeySet();
    private final Set<Object> admittedByKey = ConcurrentHashMap.newKeySet();

    OpenSshClient(SshConfigQuery configuration, LoginConsole console) {
        this.configuration = configuration;
        this.console = console;
        this.answers = new LoginAnswers(console);
    }

    static boolean isInstalled(LocalUserAndHost local) {
        return SearchPath.parse(local.variable("PATH").orElse("/usr/bin"))
                .find("ssh")
                .isPresent();
    }

    boolean canAsk(Hop hop) {
        return answers.canAsk(hop);
    }

    SshConnection logIn(Hop hop, Questions wanted, Duration limit) throws Failure, InterruptedException {
        // A host that is booting may deny the key for a while. ssh must not go on to a password check each time.
        Questions questions =
                admittedByKey.contains(hop.account()) && hop.target().password().isEmpty()
                        ? Questions.FORBIDDEN
                        : wanted;
        List<String> options = OpenSshOptions.of(hop, configuration, jump(hop), questions);
        try (LoginAnswers.Dialogue dialogue = answers.begin(hop, questions == Questions.EXPECTED);
                SignOnOutput output = new SignOnOutput(hop.target().name(), console)) {
            Rejection earlier = rejections.get(hop.account());
            if (earlier != null && earlier.isFinal()) {
                throw earlier.failure().reason(LoginReason.REJECTED_BEFORE);
            }
            OpenSshAttempt attempt = new OpenSshAttempt(hop, dialogue, output);
            try {
                SshConnection connection = attempt.run(options, limit);
                dialogue.judged(true);
                admitted.add(hop.account());
                if (!attempt.wasInteractive()) {
                    admittedByKey.add(hop.account());
                }
                rejections.remove(hop.account());
                return connection;
            } catch (Failure e) {
                // PAM may ask for a code before it judges the password.
                if (e.is(SshReason.LOGIN_DENIED) || e.is(SshReason.PASSWORD_REQUIRED)) {
                    dialogue.judged(false);
                }
                // A denied key locks no account, and a host that is booting may accept it later.
                if (attempt.mayCountAsFailure()) {
                    // A typing error, or a host that was shutting down, gets a second chance. pam_faillock locks after
                    // three.
                    boolean excusable = dialogue.wasTyped() || admitted.contains(hop.account());
                    rejections.put(hop.account(), new Rejection(e, earlier != null || !excusable));
                }
                throw e;
            }
        }
    }

    private static Optional<ControlMasterConnection> jump(Hop hop) throws Failure, InterruptedException {
        Optional<Route.Master> master = hop.route().master();
        try {
            return master.isPresent() ? Optional.of(master.get().get()) : Optional.empty();
        } catch (Failure e) {
            throw ConnectFailureExplainer.jumpFailed(
                    hop.target().name(), hop.explainer().jump().orElse(""), e);
        }
    }
}
