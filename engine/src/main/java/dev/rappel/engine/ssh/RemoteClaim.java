package dev.rappel.engine.ssh;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.Threads;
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
import java.util.List;
import java.util.Objects;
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

    private final RemoteCommand process;
    private final String file;
    private final Cluster cluster;
    private final ClaimListing listing;
    private final List<Rival> rivals;
    private final CountDownLatch released = new CountDownLatch(1);
    private final Lock sending = new ReentrantLock();
    private Role role = Role.PEER;

    /** By the wall clock, because the monotonic clock stands still while the control machine is suspended. */
    private volatile Instant renewed = Instant.now();

    private RemoteClaim(RemoteCommand process, String file, Cluster cluster, ClaimListing listing, List<Rival> rivals) {
        this.process = process;
        this.file = file;
        this.cluster = cluster;
        this.listing = listing;
        this.rivals = rivals;
    }

    /** @param locked whether this run holds the host's lock */
    static RemoteClaim write(Connection connection, Cluster cluster, Owner owner, boolean locked)
            throws Failure, InterruptedException {
        RemoteCommand process;
        try {
            process = SudoShell.shell(connection, RunAs.LOGIN);
        } catch (IOException e) {
            throw failure(connection).why(String.valueOf(e.getMessage())).cause(e);
        }
        String nonce = SudoShell.nonce();
        Pattern written = Pattern.compile("^" + nonce + " written (.+)\n", Pattern.MULTILINE);
        try {
            send(process, startCommand(nonce, cluster, owner));
            String output = process.await(
                    (out, _) -> {
                        String text = new String(out.all(), StandardCharsets.UTF_8);
                        return out.ended() || written.matcher(text).find() ? text : null;
                    },
                    System.nanoTime() + TIMEOUT.toNanos());
            Matcher file = written.matcher(Objects.requireNonNullElse(output, ""));
            if (output == null || !file.find()) {
                process.abandon();
                throw failure(connection).why(process.rest(true).strip());
            }
            ClaimListing listing = ClaimListing.parse(output);
            List<Rival> rivals = listing.unexpired(cluster, locked).stream()
                    .filter(rival -> !rival.owner().token().equals(owner.token()))
                    .toList();
            RemoteClaim claim = new RemoteClaim(process, file.group(1), cluster, listing, rivals);
            Threads.start("claim", claim::keepRenewing);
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
                Long.toString(EXPIRY.toSeconds()));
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

    private void keepRenewing() {
        try {
            while (!released.await(RENEWAL.toMillis(), TimeUnit.MILLISECONDS) && isHeld()) {
                renew(Optional.empty());
            }
        } catch (InterruptedException exiting) {
            // The claim expires.
        }
    }

    private void renew(Optional<Role> newRole) throws InterruptedException {
        sending.lockInterruptibly();
        try {
            role = newRole.orElse(role);
            // After a gap, another run may have taken the claim for expired.
            if (isHeld()) {
                renewed = Instant.now();
                send(process, "renew " + role.name());
            }
        } finally {
            sending.unlock();
        }
    }

    @Override
    public List<Rival> rivals() {
        return rivals;
    }

    @Override
    public void setRole(Role newRole) throws InterruptedException {
        renew(Optional.of(newRole));
    }

    @Override
    public void evict(Owner owner) throws InterruptedException {
        for (ClaimListing.Line line : listing.of(cluster).toList()) {
            if (line.owner().equals(owner)) {
                command("evict " + ClaimListing.encode(line.cluster()) + " " + owner.token());
            }
        }
    }

    private void command(String line) throws InterruptedException {
        sending.lockInterruptibly();
        try {
            send(process, line);
        } finally {
            sending.unlock();
        }
    }

    @Override
    public boolean isHeld() {
        return released.getCount() > 0
                && !process.ended()
                && Duration.between(renewed, Instant.now()).compareTo(VALIDITY) < 0;
    }

    @Override
    public Script fence(Script script) {
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put("rappel_claim", new Value.Text(file));
        environment.put("rappel_validity", new Value.Int(VALIDITY.toSeconds()));
        environment.put("rappel_kill", new Value.Text(ProcessTree.KILL));
        return new Script(FENCE + script.text(), script.parameters(), environment, script.deadline(), script.impact());
    }

    @Override
    public void release() throws InterruptedException {
        released.countDown();
        try {
            command("release");
            boolean _ = process.endInput(RELEASE_TIMEOUT);
        } finally {
            process.finish();
        }
    }
}
