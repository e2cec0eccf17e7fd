package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.ssh.config.SourceAddress;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.LoginKey;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import net.schmizz.keepalive.KeepAlive;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect and authenticate over a single hop. The attempt runs on its own thread so that the caller
 * can time out if DNS, the socket or the SSH agent hangs.
 */
final class ConnectAttempt {

    private enum Stage {
        RESOLVING,
        CONNECTING,
        GREETING,
        LOGIN
    }

    private final Hop hop;
    private final SshTarget target;
    private final SshSettings settings;
    private final Route route;
    private final Config config;
    private final SignOnOutput output;
    private final ConnectFailureExplainer explainer;
    private final HostKeyCheck check;
    private final CompletableFuture<Optional<SshConnection>> done = new CompletableFuture<>();
    private final CompletableFuture<Boolean> greeted = new CompletableFuture<>();
    private final SshLogin login;
    private volatile Stage stage = Stage.RESOLVING;
    private volatile @Nullable Socket socket;
    private volatile @Nullable SSHClient client;

    ConnectAttempt(Hop hop, Config config, HostKeyCheck.KnownKeys known, SignOnOutput output) {
        this.hop = hop;
        this.target = hop.target();
        this.settings = hop.settings();
        this.route = hop.route();
        this.config = config;
        this.output = output;
        this.explainer = hop.explainer();
        this.login = new SshLogin(settings.user());
        this.check = new HostKeyCheck(settings, known, explainer);
    }

    /** Returns the authentication methods tried and the host's responses. */
    SshLogin login() {
        return login;
    }

    /** Returns the host key failure that caused a configured password to be withheld, if any. */
    Optional<Failure> passwordWithheld() {
        return target.password().isEmpty()
                ? Optional.empty()
                : check.changed()
                        .map(f -> f.why(f.why() + "; the connection was allowed, but the password was not sent"));
    }

    /**
     * Connects and authenticates.
     *
     * @param limit the overall timeout
     * @return empty if the host responds but rejects these credentials
     */
    Optional<SshConnection> run(List<LoginKey> keys, Optional<Value.Secret> password, Duration limit)
            throws Failure, InterruptedException {
        Duration connect = hop.connectTimeout(limit);
        long start = System.nanoTime();
        Thread worker = Threads.start("connect " + target.name(), () -> work(keys, password, connect));
        try {
            greeted.get(connect.toMillis(), TimeUnit.MILLISECONDS);
            Duration rest = min(target.signOnTimeout(), limit.minusNanos(System.nanoTime() - start));
            return done.get(Math.max(1, rest.toMillis()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            abandon(worker);
            throw switch (stage) {
                case RESOLVING -> explainer.unresolved();
                case CONNECTING -> explainer.noAnswer(connect);
                case GREETING -> explainer.unresponsive(connect).evidence(output.last(5));
                case LOGIN -> explainer.slowLogin(min(target.signOnTimeout(), limit));
            };
        } catch (InterruptedException e) {
            abandon(worker);
            throw e;
        } catch (ExecutionException e) {
            abandon(worker);
            throw explain(e.getCause() == null ? e : e.getCause());
        }
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    /**
     * Runs the keepalive on a virtual thread. SSHJ would otherwise start a platform thread per connection, costing
     * 0.1 MB of stack per host. SSHJ starts no thread as long as the keepalive interval is 0.
     */
    private void keepAlive(KeepAlive keepAlive) {
        if (keepAlive instanceof KeepAliveRunner runner) {
            runner.setMaxAliveCount(settings.aliveCount());
        }
        keepAlive.setKeepAliveInterval(
                (int) Math.max(1, settings.aliveInterval().toSeconds()));
        Threads.perConnection("keep " + target.name() + " alive").start(keepAlive);
    }

    private void work(List<LoginKey> keys, Optional<Value.Secret> password, Duration connect) {
        try {
            SSHClient sshClient = new SSHClient(config);
            client = sshClient;
            sshClient.addHostKeyVerifier(check);
            Optional<DirectConnection> tunnel = open(sshClient, connect);
            keepAlive(sshClient.getConnection().getKeepAlive());
            stage = Stage.LOGIN;
            greeted.complete(true);
            if (!login.authenticate(sshClient, keys, password.filter(_ -> !check.hasChangedKey()))) {
                close(sshClient);
                done.complete(Optional.empty());
                return;
            }
            SshConnection connection = new SshConnection(
                    hop,
                    sshClient.getConnection(),
                    check.hasChangedKey(),
                    Stream.<Closeable>concat(Stream.of(sshClient), tunnel.stream())
                            .toList());
            if (!done.complete(Optional.of(connection))) {
                connection.close();
            }
        } catch (IOException | RuntimeException e) {
            greeted.completeExceptionally(e);
            done.completeExceptionally(e);
        }
    }

    private Optional<DirectConnection> open(SSHClient sshClient, Duration connect) throws IOException {
        if (route.jump().isPresent()) {
            stage = Stage.CONNECTING;
            DirectConnection tunnel = route.jump().get().forward(settings.address(), settings.port());
            stage = Stage.GREETING;
            sshClient.connectVia(tunnel);
            return Optional.of(tunnel);
        }
        Socket opened = route.command().isPresent()
                ? ProxyCommand.start(route.command().get(), hop.local(), output)
                : dial(connect);
        socket = opened;
        if (done.isDone()) {
            // The attempt was abandoned meanwhile; an interrupt does not abort connect().
            opened.close();
            throw new IOException("abandoned");
        }
        stage = Stage.GREETING;
        sshClient.setSocketFactory(LowLatencySocket.factory(opened));
        sshClient.connect(settings.address(), settings.port());
        return Optional.empty();
    }

    private LowLatencySocket dial(Duration connect) throws IOException {
        SourceAddress source = settings.source();
        List<InetAddress> addresses = source.reachable(InetAddress.getAllByName(settings.address()));
        if (addresses.isEmpty()) {
            throw new UnknownHostException(settings.address());
        }
        stage = Stage.CONNECTING;
        return LowLatencySocket.toFirst(addresses, settings.port(), connect, source);
    }

    private void abandon(Thread worker) {
        if (!done.completeExceptionally(new IOException("abandoned")) && !done.isCompletedExceptionally()) {
            done.join().ifPresent(SshConnection::close);
        }
        worker.interrupt();
        Socket open = socket;
        SSHClient sshClient = client;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // The socket is being discarded anyway.
            }
        }
        if (sshClient != null) {
            // Closing can block on an unresponsive host.
            Threads.perConnection("leave " + target.name()).start(() -> close(sshClient));
        }
    }

    private static void close(SSHClient sshClient) {
        try {
            sshClient.close();
        } catch (IOException | RuntimeException e) {
            // Already closed.
        }
    }

    private Failure explain(Throwable error) {
        Optional<Failure> refusal = check.refusal();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        String received = socket instanceof LowLatencySocket direct ? direct.greeting() : "";
        List<String> reasons = reasons(error);
        String reason = reasons.get(reasons.size() - 1);
        Failure failure = switch (stage) {
            case RESOLVING -> explainer.unresolved();
            case CONNECTING ->
                route.jump().isPresent() ? explainer.unreachableFromJump(reason) : connecting(error, reason);
            case GREETING -> greeting(received, reasons);
            // The banner may explain it, such as /run/nologin during a shutdown.
            case LOGIN -> explainer.connectionLost(reason).evidence(ShellQuoting.lastLines(banner(), 5));
        };
        return failure.cause(error);
    }

    /** Returns the host's pre-authentication banner. */
    private String banner() {
        SSHClient sshClient = client;
        String banner = sshClient == null ? null : sshClient.getUserAuth().getBanner();
        return banner == null ? "" : banner;
    }

    private Failure connecting(Throwable error, String reason) {
        if (error instanceof SourceAddress.Missing) {
            return explainer.noSource(reason);
        } else if (error instanceof SocketTimeoutException) {
            return explainer.noAnswer(target.timeout().orElse(settings.connectTimeout()));
        } else if (reason.contains("refused")) {
            return explainer.refused();
        }
        return explainer.noRoute(reason);
    }

    private Failure greeting(String received, List<String> reasons) {
        Optional<String> mismatch =
                reasons.stream().filter(r -> r.contains("settlement")).findFirst();
        if (mismatch.isPresent()) {
            return explainer.handshake(mismatch.get());
        } else if (socket instanceof ProxyCommand command) {
            return explainer.proxyCommand(command.command(), command.lastStderrLines());
        } else if (received.contains("SSH-2.0") || received.contains("SSH-1.99")) {
            return explainer.connectionLost(reasons.get(reasons.size() - 1));
        }
        return explainer.withoutGreeting(received);
    }

    /** Returns the messages of the cause chain, outermost first; never empty. */
    private static List<String> reasons(Throwable error) {
        List<String> reasons = new ArrayList<>();
        for (Throwable e = error; e != null && reasons.size() < 8; e = e.getCause()) {
            String message = e instanceof OpenFailException refused ? refused.getMessage() : e.getMessage();
            if (message != null && !message.isBlank()) {
                reasons.add(message.strip());
            }
        }
        if (reasons.isEmpty()) {
            reasons.add(error.getClass().getSimpleName());
        }
        return reasons;
    }
}
