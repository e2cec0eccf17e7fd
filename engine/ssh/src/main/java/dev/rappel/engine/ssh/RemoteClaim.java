package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.ssh.shell.ProcessTree;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A claim that a dedicated process on the host renews, so that a busy shell cannot delay the renewal. */
final class RemoteClaim implements HostClaim {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_NAME_LENGTH = 200;
    private static final String HOLD =
            ClaimListing.FUNCTIONS + ShellResource.compact(RemoteClaim.class, "hold-claim.sh");
    private static final String FENCE = ShellResource.compact(RemoteClaim.class, "fence.sh");

    private static final String FENCED_CLAIMS = "rappel_claims";
    private static final String ENDS_WITH_SESSION = "rappel-ends-with-session";

    /**
     * How long the watchdog on the host waits beyond a script's deadline before it kills the script. A run that is
     * still connected stops the script first, and can then report the script's output.
     */
    private static final Duration DEADLINE_MARGIN = Duration.ofSeconds(3);

    private final RemoteCommand process;
    private final String nonce;
    private final String file;
    private final String machine;
    private final boolean contested;
    private final boolean endsWithSession;
    private final Runnable prepareNext;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Lock sending = new ReentrantLock();
    private volatile boolean lapsed;

    /** By the wall clock, because the monotonic clock stands still while the control machine is suspended. */
    private volatile Instant renewed = Instant.now();

    private RemoteClaim(
            RemoteCommand process,
            String nonce,
            String file,
            String machine,
            boolean contested,
            boolean endsWithSession,
            Runnable prepareNext) {
        this.prepareNext = prepareNext;
        this.process = process;
        this.nonce = nonce;
        this.file = file;
        this.machine = machine;
        this.contested = contested;
        this.endsWithSession = endsWithSession;
    }

    static RemoteClaim write(Connection connection, SpareShell shells, Cluster cluster, Owner owner)
            throws Failure, InterruptedException {
        RemoteCommand process;
        try {
            process = shells.take(connection);
        } catch (IOException e) {
            throw failure(connection).why(String.valueOf(e.getMessage())).cause(e);
        }
        String nonce = SudoShell.nonce();
        try {
            send(process, startCommand(nonce, cluster, owner));
            Optional<Matcher> reply = awaitReply(process, nonce + " written");
            if (reply.isEmpty()) {
                process.abandon();
                throw failure(connection).why(process.rest(true).strip());
            }
            Listing listing =
                    ClaimListing.parse(reply.get().group(1), connection.target().name(), false, _ -> "");
            boolean contested = listing.claims().stream()
                    .anyMatch(rival -> rival.cluster().mayBe(cluster)
                            && !rival.owner().token().equals(owner.token()));
            RemoteClaim claim = new RemoteClaim(
                    process,
                    nonce,
                    reply.get().group(2),
                    listing.machine(),
                    contested,
                    reply.get().group(1).lines().anyMatch(ENDS_WITH_SESSION::equals),
                    () -> shells.prepare(connection));
            PooledTask.start("claim", claim::keepRenewing);
            return claim;
        } catch (InterruptedException e) {
            process.abandon();
            throw e;
        }
    }

    private static String startCommand(String nonce, Cluster cluster, Owner owner) throws Failure {
        String name = owner.name().replaceAll("\\p{Cntrl}+", " ").strip();
        return String.join(
                " ",
                "exec /bin/sh -c",
                ShellQuoting.quoted(HOLD),
                "rappel-claim",
                nonce,
                ShellQuoting.quoted(ClaimListing.encode(cluster)),
                ShellQuoting.quoted(owner.token()),
                ShellQuoting.quoted(name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()))),
                Long.toString(VALIDITY.toSeconds()));
    }

    private static Failure failure(Connection connection) {
        return Failure.of(
                Failure.Kind.FAILED,
                "cannot write a reservation on " + connection.target().name());
    }

    private static void send(RemoteCommand process, String line) throws InterruptedException {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        int _ = process.send(bytes, bytes.length, TIMEOUT);
    }

    /** Consumes the output up to a line with this prefix. Returns what precedes it, and the rest of that line. */
    private static Optional<Matcher> awaitReply(RemoteCommand process, String prefix) throws InterruptedException {
        Pattern reply = Pattern.compile("(?sm)(.*)^" + prefix + " ([^\n]+)\n");
        String output = process.await(
                (out, _) -> {
                    String text = new String(out.all(), StandardCharsets.UTF_8);
                    if (!out.ended() && !reply.matcher(text).lookingAt()) {
                        return null;
                    }
                    out.drop(out.size());
                    return text;
                },
                System.nanoTime() + TIMEOUT.toNanos());
        return Optional.ofNullable(output).map(reply::matcher).filter(Matcher::lookingAt);
    }

    private void keepRenewing() {
        try {
            while (!ended.await(RENEWAL.toMillis(), TimeUnit.MILLISECONDS) && !process.ended()) {
                command("renew");
            }
        } catch (InterruptedException exiting) {
            // Other runs decide from the evidence whether the reservation is over.
        }
    }

    private void command(String line) throws InterruptedException {
        sending.lockInterruptibly();
        try {
            lapsed = !isHeld();
            renewed = Instant.now();
            send(process, line);
        } finally {
            sending.unlock();
        }
    }

    @Override
    public String file() {
        return file;
    }

    @Override
    public String machine() {
        return machine;
    }

    @Override
    public boolean isContested() {
        return contested;
    }

    @Override
    public boolean endsWithSession() {
        return endsWithSession;
    }

    @Override
    public void publish(Intent intent) throws InterruptedException {
        sending.lockInterruptibly();
        boolean confirmed = false;
        try {
            command("publish " + ClaimListing.encode(intent));
            confirmed = isHeld()
                    && awaitReply(process, nonce + " held")
                            .filter(reply -> reply.group(2).equals("yes"))
                            .isPresent();
        } finally {
            lapsed = !confirmed;
            sending.unlock();
        }
    }

    @Override
    public boolean isHeld() {
        return !lapsed
                && ended.getCount() > 0
                && !process.ended()
                && Duration.between(renewed, Instant.now()).compareTo(VALIDITY) < 0;
    }

    @Override
    public Script fence(Script script, Optional<String> onLapse) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        String others = environment.get(FENCED_CLAIMS) instanceof Value.Text(String files) ? files + " " : "";
        environment.put(FENCED_CLAIMS, new Value.Text(others + file));
        environment.put("rappel_on_lapse", new Value.Text(onLapse.orElse("")));
        environment.put("rappel_validity", new Value.Int(VALIDITY.toSeconds()));
        environment.put(
                "rappel_deadline",
                new Value.Int(script.deadline().plus(DEADLINE_MARGIN).toSeconds()));
        environment.put("rappel_kill", new Value.Text(ProcessTree.KILL));
        String text = others.isEmpty() ? FENCE + script.text() : script.text();
        return script.wrapped(text, environment);
    }

    @Override
    public boolean release() throws InterruptedException {
        try {
            boolean connected = !process.ended();
            ended.countDown(); // a renewal would now look like a lost connection
            command("release");
            boolean released = connected && process.endInput(RELEASE_TIMEOUT) && !process.broken();
            if (released) {
                prepareNext.run();
            }
            return released;
        } finally {
            abandon();
        }
    }

    @Override
    public void abandon() {
        ended.countDown();
        process.finish();
    }
}
