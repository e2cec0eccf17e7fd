package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Answers the questions of the installed ssh, for one login at a time. Thread-safe. */
final class LoginAnswers {
    /** ssh's questions about a key on this machine. Their answers reach no host, and serve for all of them. */
    private static final Pattern ABOUT_KEY = Pattern.compile("Enter (passphrase|PIN) for .*");

    /** How long the other hosts wait for the first, which may be down. */
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private final LoginConsole console;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CountDownLatch firstLogin = new CountDownLatch(1);

    /** Held from a login's first question to its end, so that an answer is judged before the next is sent. Guards the rest. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private final Map<String, String> keyAnswers = new HashMap<>();

    /** Whether the first host that was sent a user's password has accepted it. */
    private final Map<Object, Boolean> passwordVerdicts = new HashMap<>();

    private volatile boolean needsOperator;

    LoginAnswers(LoginConsole console) {
        this.console = console;
    }

    boolean canAsk(Hop hop) {
        return console.canAsk() || program(hop.local()).isPresent();
    }

    /** @param alone whether the login must not overlap with others, as it may need a push message to be confirmed */
    Dialogue begin(Hop hop, boolean alone) throws InterruptedException {
        // A login that waited for its turn at the prompt would run into sshd's LoginGraceTime. So the first host
        // shows whether there are prompts.
        boolean first = !hop.isJump() && !begun.getAndSet(true);
        if (!first && !hop.isJump() && !firstLogin.await(HEAD_START.toMillis(), TimeUnit.MILLISECONDS)) {
            firstLogin.countDown();
        }
        Dialogue dialogue = new Dialogue(hop, first);
        dialogue.takeTurn();
        if (!alone && !needsOperator) {
            turn.unlock();
        }
        return dialogue;
    }

    /** Returns the user's own askpass program, if ssh would use it. */
    private Optional<String> program(LocalUserAndHost local) {
        boolean display = Stream.of("DISPLAY", "WAYLAND_DISPLAY")
                .anyMatch(name -> !local.variable(name).orElse("").isEmpty());
        return local.variable("SSH_ASKPASS")
                .filter(_ -> switch (local.variable("SSH_ASKPASS_REQUIRE").orElse("")) {
                    case "force" -> true;
                    case "prefer" -> display;
                    case "never" -> false;
                    default -> display && !console.canAsk();
                });
    }

    private static Optional<String> run(String program, String question, Duration timeout)
            throws IOException, InterruptedException {
        Process process = LocalPaths.process(List.of(program, question))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            process.getOutputStream().close();
            return process.waitFor(timeout) && process.exitValue() == 0
                    ? Optional.ofNullable(
                            process.inputReader(StandardCharsets.UTF_8).readLine())
                    : Optional.empty();
        } finally {
            process.destroyForcibly();
        }
    }

    /** The questions of one login. */
    final class Dialogue implements AutoCloseable {
        private final Hop hop;
        private final boolean first;
        private final Map<String, String> unconfirmed = new HashMap<>();
        private boolean sentPassword;
        private boolean typed;

        private Dialogue(Hop hop, boolean first) {
            this.hop = hop;
            this.first = first;
        }

        private void takeTurn() throws InterruptedException {
            if (!turn.isHeldByCurrentThread()) {
                turn.lockInterruptibly();
            }
        }

        boolean hasOperator() {
            return canAsk(hop);
        }

        void tell(String notice) {
            needsOperator = true;
            console.tell(hop.target().name() + ": " + notice);
        }

        /**
         * @param fromHost whether the host has asked, so that the text proves nothing
         * @param context is shown before the operator is asked
         * @return empty if the login must be abandoned
         */
        Optional<String> answer(String question, boolean fromHost, SignOnOutput context)
                throws Failure, IOException, InterruptedException {
            takeTurn();
            Matcher aboutKey = ABOUT_KEY.matcher(question);
            if (!fromHost && aboutKey.matches()) {
                Optional<String> answer =
                        keyAnswers.containsKey(question) ? Optional.of(keyAnswers.get(question)) : ask(question);
                answer.ifPresent(text -> unconfirmed.put(question, text));
                // Without a passphrase, ssh goes on to the next key. An empty PIN would count as a wrong one.
                return answer.or(
                        () -> Optional.of("").filter(_ -> aboutKey.group(1).equals("passphrase")));
            }
            // The ssh of a ProxyCommand asks before this host does, and must not get its password.
            if (fromHost
                    && !sentPassword
                    && hop.target().password().isPresent()
                    && SshLogin.PROMPT.matcher(question).matches()) {
                return Optional.of(password());
            }
            if (canAsk(hop)) {
                needsOperator = true;
                context.show();
            }
            Optional<String> answer = ask(question);
            typed |= answer.isPresent();
            return answer;
        }

        private Optional<String> ask(String question) throws IOException, InterruptedException {
            Optional<String> program = program(hop.local());
            Duration timeout = hop.target().signOnTimeout();
            Optional<String> answer = program.isPresent()
                    ? run(program.get(), question, timeout)
                    : console.canAsk() ? console.ask(question, timeout) : Optional.empty();
            // An empty answer selects the default of some second factors, but is never the right secret.
            return answer.filter(text -> !text.isEmpty()
                    || !(SshLogin.PROMPT.matcher(question).matches()
                            || ABOUT_KEY.matcher(question).matches()));
        }

        private String password() throws Failure {
            if (!passwordVerdicts.getOrDefault(credentials(), true)) {
                throw hop.explainer()
                        .failure(SshReason.LOGIN_DENIED)
                        .why(
                                "the password was not sent: a login with it has failed on another host, and more failures could lock the account")
                        .help("correct the password, or exclude that host with -l");
            }
            String password =
                    hop.target().password().orElseThrow().reveal() instanceof Value.Scalar text ? text.written() : "";
            if (password.lines().count() > 1) {
                throw hop.explainer()
                        .failure(SshReason.CONFIGURATION)
                        .why(
                                "the password was not sent: it has several lines, and the installed ssh would send only the first")
                        .help("correct ansible_password");
            }
            sentPassword = true;
            return password;
        }

        private Object credentials() {
            return List.of(hop.settings().user(), hop.target().password());
        }

        /** Whether the operator has answered a host, and may have mistyped. */
        boolean wasTyped() {
            return typed;
        }

        /** Another key may yet be accepted, and a wrong PIN that is repeated for each host blocks a smart card. */
        void forgetKeyAnswers() {
            unconfirmed.keySet().forEach(keyAnswers::remove);
            unconfirmed.clear();
        }

        /** Records the host's verdict on the answers. */
        void judged(boolean accepted) {
            if (accepted) {
                unconfirmed.forEach(keyAnswers::put);
            }
            if (sentPassword) {
                passwordVerdicts.putIfAbsent(credentials(), accepted);
            }
        }

        @Override
        public void close() {
            if (turn.isHeldByCurrentThread()) {
                turn.unlock();
            }
            if (first) {
                firstLogin.countDown();
            }
        }
    }
}
