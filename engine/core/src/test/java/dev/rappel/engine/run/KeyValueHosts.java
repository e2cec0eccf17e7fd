package dev.rappel.engine.run;

import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.run.access.GuardVerdictExpiry;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** In-memory key-value hosts that record every operation. */
final class KeyValueHosts implements Hosts {
    private final Map<String, Map<String, String>> kept = new TreeMap<>();
    private final List<String> done = new ArrayList<>();
    private final Map<String, Integer> counters = new HashMap<>();
    private final Set<String> gone = new HashSet<>();
    private final Set<String> locked = new HashSet<>();
    private final Set<String> running = new HashSet<>();
    final Map<String, Integer> logins = new ConcurrentHashMap<>();
    private final Set<String> shut = new HashSet<>();
    private final Set<String> orphaned = new HashSet<>();
    private final Set<String> flickered = new HashSet<>();
    private boolean returns = true;

    /** The canonical name of each host alias. */
    final Map<String, String> names = new HashMap<>();

    long uptime = 1000;

    /** A queue of delays, in seconds, between a guard's verdict and the guarded act. */
    final Queue<Integer> asleep = new ArrayDeque<>();

    /** Runs during such a delay. */
    Runnable whileAsleep = () -> {};

    /** The claims of other runs, which every host lists. */
    List<HostClaim.Rival> rivals = List.of();

    CyclicBarrier meeting = new CyclicBarrier(1);
    BiConsumer<String, String> onPut = (host, key) -> {};
    Runnable onDrop = () -> {};
    Runnable onMeet = () -> {};
    Set<String> slow = Set.of();
    volatile Set<ProcessRestriction> restrictions = Set.of();

    /** Receives the timeout of each failed attempt to connect to an unreachable host. */
    Consumer<Duration> onMiss = _ -> {};

    synchronized Map<String, String> of(String host) {
        return kept.computeIfAbsent(machine(host), _ -> new TreeMap<>());
    }

    /** The work done, such as {@code h1 put a=1}, in order. */
    synchronized List<String> done() {
        return List.copyOf(done);
    }

    synchronized void forgetCounters() {
        counters.clear();
    }

    synchronized void isGone(String host) {
        gone.add(host);
    }

    synchronized void isBack(String host) {
        gone.remove(host);
    }

    /** Breaks the host's connection at the next liveness probe. */
    synchronized void misses(String host) {
        flickered.add(host + " misses");
    }

    synchronized void isLocked(String host) {
        locked.add(host);
    }

    /** Refuses new logins; open connections stay. */
    synchronized void isShut(String host) {
        shut.add(host);
    }

    /** Simulates a process left on the host by a killed run. */
    synchronized void isOrphaned(String host) {
        orphaned.add(host);
    }

    /** Lost connections stay lost. */
    synchronized void losesForGood() {
        returns = false;
    }

    private static Failure unreachable(String host) {
        return Failure.of(Failure.Kind.UNREACHABLE, host + " does not answer");
    }

    @Override
    public Set<ProcessRestriction> processRestrictions(String host, RunAs runAs) {
        return restrictions;
    }

    @Override
    public HostClaim.Listing claims(String host, RunAs runAs) {
        return new HostClaim.Listing(host, false, rivals, List.of());
    }

    @Override
    public HostAccess to(String host, RunAs privileges) throws Failure {
        return to(host, privileges, Duration.ofMinutes(1));
    }

    @Override
    public synchronized HostAccess to(String host, RunAs privileges, Duration connecting) throws Failure {
        if (gone.contains(host)) {
            onMiss.accept(connecting);
            throw unreachable(host);
        }
        if (running.remove(host)) {
            done.add(host + " end what runs");
        }
        return new Memory(host);
    }

    @Override
    public synchronized void lock(String host, String holder) throws Failure {
        if (locked.contains(host)) {
            throw Failure.of(Failure.Kind.LOCKED, "another run has " + host);
        }
    }

    @Override
    public String machine(String host) {
        return names.getOrDefault(host, host);
    }

    @Override
    public synchronized List<String> clear(String host) {
        if (!orphaned.remove(host)) {
            return List.of();
        }
        done.add(host + " end what was left");
        return List.of("sleep (process 812)");
    }

    @Override
    public synchronized void logIn(String host) throws Failure {
        logins.merge(host, 1, Integer::sum);
        if (shut.contains(host)) {
            throw Failure.of(Failure.Kind.UNREACHABLE, host + " refuses the key");
        }
    }

    private synchronized ScriptResult run(String host, Script script) throws Failure {
        if (gone.contains(host)) {
            throw unreachable(host);
        }
        if (script.text().equals(":")) {
            if (flickered.remove(host + " misses")) {
                throw unreachable(host);
            }
            return new ScriptResult(0, "", "");
        }
        if (script.text().equals("selected")) {
            return new ScriptResult(0, of(host).getOrDefault("selected", ""), "");
        }
        if (script.text().equals(BackupIndex.PRUNE)) {
            return new ScriptResult(0, "", "");
        }
        if (script.text().equals(UPTIME_SCRIPT)) {
            return new ScriptResult(0, uptime + "\n", "");
        }
        String text = script.text().replace(GuardVerdictExpiry.CHECK, "");
        if (!text.equals(script.text())) {
            long asked = Long.parseLong(word(script, "rappel_asked"));
            if (!asleep.isEmpty()) {
                uptime += asleep.remove();
                whileAsleep.run();
            }
            if (uptime - asked > Long.parseLong(word(script, "rappel_good"))) {
                return new ScriptResult(GuardVerdictExpiry.STATUS, "", GuardVerdictExpiry.EXPIRED_MESSAGE + "\n");
            }
        }
        if (script.text().startsWith("# ")) {
            done.add(host + " " + script.text().lines().findFirst().orElseThrow());
            return new ScriptResult(0, "", "");
        }
        List<String> words = new ArrayList<>();
        for (Value parameter : script.parameters()) {
            words.add(parameter instanceof Value.Text(String word) ? word : "");
        }
        String key = words.getFirst();
        switch (text) {
            case "put" -> {
                of(host).put(key, words.get(1));
                done.add(host + " put " + key + "=" + words.get(1));
                onPut.accept(host, key);
            }
            case "drop" -> {
                of(host).remove(key);
                done.add(host + " drop " + key);
                onDrop.run();
            }
            case "tidy" -> {
                done.add(host + " tidy " + key);
                if (of(host).containsKey("full")) {
                    return new ScriptResult(1, "", "no way");
                }
            }
            case "again" -> {
                done.add(host + " again " + key);
                if (of(host).containsKey("broken")) {
                    return new ScriptResult(1, "", key + " does not stay up");
                }
            }
            case "inspect" -> {
                String status = words.get(1).equals(of(host).get(key)) ? "reverted" : "modified";
                return new ScriptResult(0, "rappel-undo " + status + " " + key + "\n", "");
            }
            case "meet" -> {}
            case "flicker" -> {
                if (flickered.add(host)) {
                    throw unreachable(host);
                }
            }
            case "lose" -> {
                running.add(host);
                if (!returns) {
                    gone.add(host);
                }
                throw unreachable(host);
            }
            default -> {
                return new ScriptResult(1, "", "no such thing");
            }
        }
        return new ScriptResult(0, "", "");
    }

    private static String word(Script script, String name) {
        return script.environment().getOrDefault(name, new Value.Text("")) instanceof Value.Scalar scalar
                ? scalar.written()
                : "";
    }

    private Optional<byte[]> read(String host, String key) throws InterruptedException {
        if (slow.contains(key)) {
            // Ends only when the run is asked to stop.
            Thread.sleep(Duration.ofMinutes(10));
        }
        synchronized (this) {
            Optional<String> found = key.startsWith("counter")
                    ? Optional.of(String.valueOf(counters.merge(host + key, 1, Integer::sum)))
                    : Optional.ofNullable(of(host).get(key));
            return found.map(v -> v.getBytes(StandardCharsets.UTF_8));
        }
    }

    private final class Memory implements HostAccess {
        private final String name;

        private Memory(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public ScriptResult run(Script script) throws Failure, InterruptedException {
            if (script.text().equals("meet")) {
                onMeet.run();
                try {
                    int _ = meeting.await(20, TimeUnit.SECONDS);
                } catch (BrokenBarrierException | TimeoutException alone) {
                    throw new IllegalStateException(alone);
                }
            }
            return KeyValueHosts.this.run(name, script);
        }

        @Override
        public void upload(Upload upload) {
            synchronized (KeyValueHosts.this) {
                done.add(name + " upload " + upload.target());
            }
        }

        @Override
        public Optional<byte[]> read(String path, long limit) throws InterruptedException {
            return KeyValueHosts.this.read(name, path);
        }

        @Override
        public ConnectionCache connectionCache() {
            throw new IllegalStateException("nothing to keep here");
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) {
            throw new IllegalStateException("no ports here");
        }
    }
}
