package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.ssh.transport.OpenSshLog.Finding;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows one process of the installed ssh until it has logged in. */
final class OpenSshAttempt {
    private final Hop hop;
    private final LoginAnswers.Dialogue dialogue;
    private final SignOnOutput output;
    private final OpenSshLog log = new OpenSshLog();
    private final OpenSshFailures failures;
    private Duration allowed = Duration.ZERO;
    private long end;

    OpenSshAttempt(Hop hop, LoginAnswers.Dialogue dialogue, SignOnOutput output) {
        this.hop = hop;
        this.dialogue = dialogue;
        this.output = output;
        this.failures = new OpenSshFailures(hop.explainer(), log, output);
    }

    SshConnection run(List<String> options, Duration limit) throws Failure, InterruptedException {
        allow(hop.connectTimeout(limit));
        try (OpenSshMaster master = OpenSshMaster.start(hop.target().address(), options)) {
            awaitLogin(master, limit);
            MuxTransport transport = master.connect();
            if (hop.route().master().isPresent()) {
                transport.acknowledgePromptly();
            }
            return new SshConnection(
                    hop, transport.channels(), log.has(Finding.CHANGED_KEY), List.of(transport::disconnect));
        } catch (IOException e) {
            throw (log.has(Finding.GREETED)
                            ? hop.explainer().connectionLost(String.valueOf(e.getMessage()))
                            : failures.notStarted(String.valueOf(e.getMessage())))
                    .cause(e);
        } catch (Failure e) {
            throw e.evidence(output.last(5));
        }
    }

    /** Whether a failure of this attempt may count toward a lock-out. */
    boolean mayCountAsFailure() {
        return (dialogue.wasTyped() || log.isInteractive()) && !log.has(Finding.NO_LOGINS);
    }

    /** Whether the login has needed a password or another factor. */
    boolean wasInteractive() {
        return dialogue.wasTyped() || log.wasInteractive();
    }

    private void awaitLogin(OpenSshMaster master, Duration limit) throws Failure, IOException, InterruptedException {
        while (true) {
            switch (master.next(end)) {
                case OpenSshMaster.Line(String text) -> {
                    if (read(text, limit).equals(Optional.of(Finding.READY)) && master.isListening()) {
                        return;
                    }
                }
                case OpenSshMaster.Notice(String text) -> {
                    dialogue.tell(text);
                    allow(hop.target().signOnTimeout());
                }
                case OpenSshMaster.Question(String text) -> {
                    master.answer(dialogue.answer(text, log.isInteractive(), output)
                            .orElseThrow(() -> failures.unanswered(text, dialogue.hasOperator())));
                    allow(hop.target().signOnTimeout());
                }
                case OpenSshMaster.Exited() -> throw failures.exited();
                case OpenSshMaster.TimedOut() -> throw failures.timedOut(allowed);
            }
        }
    }

    private Optional<Finding> read(String line, Duration limit) throws Failure {
        if (OpenSshLog.isForOperator(line)) {
            output.add(line);
        }
        boolean wasGreeted = log.has(Finding.GREETED);
        Optional<Finding> finding = log.add(line);
        if (finding.filter(Set.of(Finding.NO_PASSPHRASE, Finding.KEY_UNUSABLE)::contains)
                .isPresent()) {
            dialogue.forgetKeyAnswers();
        }
        Optional<Failure> objection = failures.hostKeyObjection();
        if (objection.isPresent()) {
            throw objection.get();
        } else if (log.factorRejected()) {
            // ssh would go on to another method that checks the same account.
            throw failures.denied();
        } else if (!wasGreeted && log.has(Finding.GREETED)) {
            allow(limit);
        } else if (log.isInteractive() && allowed.compareTo(hop.target().signOnTimeout()) < 0) {
            allow(hop.target().signOnTimeout());
        }
        return finding;
    }

    private void allow(Duration time) {
        allowed = time;
        end = System.nanoTime() + time.toNanos();
    }
}
