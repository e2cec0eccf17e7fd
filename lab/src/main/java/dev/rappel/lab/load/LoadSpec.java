package dev.rappel.lab.load;

import dev.rappel.engine.text.Failure;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The configuration of a load client.
 *
 * @param endpoints the members' client URLs, either all {@code http://…} or all {@code https://…}
 * @param tls the TLS files, present if and only if the endpoints use {@code https}
 * @param login the user to authenticate as; empty without authentication, or if the certificate names the user
 * @param writers the number of writer threads
 * @param readers the number of threads doing linearizable reads
 * @param callDeadline the timeout for each call
 * @param verifyDeadline the total timeout for reading back all writes
 * @param valueSize the value size in bytes; a value is never shorter than its identifying header
 * @param prefix the key prefix, which must be unique to this run
 * @param perSecond the rate limit for all writers together, and separately for all readers; empty for unlimited
 * @param readsPerSecond the rate limit for all readers, if it differs from {@code perSecond}
 * @param maxKeys the maximum number of new keys, after which recent keys are overwritten; bounds the memory and
 *     verification time of a long run
 * @param keepKeys whether to leave the keys in the cluster; they are always kept if a write was lost
 * @param leases the number of leases to keep alive, each with one key
 * @param watches the number of watches on all written keys. An open watch delays the stop of its member by about 7 s
 */
public record LoadSpec(
        List<URI> endpoints,
        Optional<ClientPemFiles> tls,
        Optional<EtcdLogin> login,
        int writers,
        int readers,
        Duration callDeadline,
        Duration verifyDeadline,
        int valueSize,
        String prefix,
        OptionalInt perSecond,
        OptionalInt readsPerSecond,
        int maxKeys,
        boolean keepKeys,
        int leases,
        int watches) {
    /** One for each member of the usual cluster. */
    public static final int DEFAULT_LEASES = 3;

    /** One for each member of the usual cluster. */
    public static final int DEFAULT_WATCHES = 3;

    public static final int DEFAULT_VALUE_SIZE = 256;

    /** The limit for leases and for watches, each of which has a thread. */
    public static final int MAX_LEASES_OR_WATCHES = 100;

    /**
     * How long a thread waits for a response before it sends a concurrent call for another key. This imitates
     * applications, and keeps a one-second outage from appearing as long as the call deadline.
     */
    static final Duration OVERLAP_DELAY = Duration.ofMillis(200);

    public LoadSpec {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Returns the defaults: four writers, two readers, three leases, three watches, 5 s per call, 256-byte values, no
     * rate limit, keys deleted afterwards.
     */
    public static LoadSpec of(List<URI> endpoints) {
        return new LoadSpec(
                endpoints,
                Optional.empty(),
                Optional.empty(),
                4,
                2,
                Duration.ofSeconds(5),
                Duration.ofSeconds(60),
                DEFAULT_VALUE_SIZE,
                "rappel-load/" + UUID.randomUUID().toString().substring(0, 8) + "/",
                OptionalInt.empty(),
                OptionalInt.empty(),
                200_000,
                false,
                DEFAULT_LEASES,
                DEFAULT_WATCHES);
    }

    public LoadSpec tls(ClientPemFiles files) {
        return with(draft -> draft.tls = Optional.of(files));
    }

    public LoadSpec login(EtcdLogin user) {
        return with(draft -> draft.login = Optional.of(user));
    }

    public LoadSpec threads(int writing, int reading) {
        return with(draft -> {
            draft.writers = writing;
            draft.readers = reading;
        });
    }

    public LoadSpec deadlines(Duration call, Duration verify) {
        return with(draft -> {
            draft.callDeadline = call;
            draft.verifyDeadline = verify;
        });
    }

    public LoadSpec valueSize(int bytes) {
        return with(draft -> draft.valueSize = bytes);
    }

    public LoadSpec prefix(String text) {
        return with(draft -> draft.prefix = text);
    }

    public LoadSpec perSecond(int calls) {
        return with(draft -> draft.perSecond = OptionalInt.of(calls));
    }

    public LoadSpec readsPerSecond(int calls) {
        return with(draft -> draft.readsPerSecond = OptionalInt.of(calls));
    }

    public LoadSpec leases(int count) {
        return with(draft -> draft.leases = count);
    }

    public LoadSpec watches(int count) {
        return with(draft -> draft.watches = count);
    }

    public LoadSpec maxKeys(int count) {
        return with(draft -> draft.maxKeys = count);
    }

    public LoadSpec keepKeys(boolean keep) {
        return with(draft -> draft.keepKeys = keep);
    }

    /** Returns the prefix of the keys that the writers write and the watches watch. */
    String writerPrefix() {
        return prefix + "w";
    }

    /** Returns the prefix of the keys that are attached to leases. */
    String leasePrefix() {
        return prefix + "lease/";
    }

    private LoadSpec with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.spec();
    }

    /** A mutable copy used to change one setting. */
    private static final class Draft {
        private final List<URI> endpoints;
        private Optional<ClientPemFiles> tls;
        private Optional<EtcdLogin> login;
        private int writers;
        private int readers;
        private Duration callDeadline;
        private Duration verifyDeadline;
        private int valueSize;
        private String prefix;
        private OptionalInt perSecond;
        private OptionalInt readsPerSecond;
        private int maxKeys;
        private boolean keepKeys;
        private int leases;
        private int watches;

        Draft(LoadSpec from) {
            endpoints = from.endpoints;
            tls = from.tls;
            login = from.login;
            writers = from.writers;
            readers = from.readers;
            callDeadline = from.callDeadline;
            verifyDeadline = from.verifyDeadline;
            valueSize = from.valueSize;
            prefix = from.prefix;
            perSecond = from.perSecond;
            readsPerSecond = from.readsPerSecond;
            maxKeys = from.maxKeys;
            keepKeys = from.keepKeys;
            leases = from.leases;
            watches = from.watches;
        }

        LoadSpec spec() {
            return new LoadSpec(
                    endpoints,
                    tls,
                    login,
                    writers,
                    readers,
                    callDeadline,
                    verifyDeadline,
                    valueSize,
                    prefix,
                    perSecond,
                    readsPerSecond,
                    maxKeys,
                    keepKeys,
                    leases,
                    watches);
        }
    }

    /**
     * Validates the settings.
     *
     * @throws Failure USAGE for the first invalid setting
     */
    void check() throws Failure {
        if (endpoints.isEmpty()) {
            throw usage("no endpoint was given", "specify the members' client URLs");
        }
        if (new HashSet<>(endpoints).size() != endpoints.size()) {
            throw usage("an endpoint is listed twice", "list each member once");
        }
        for (URI endpoint : endpoints) {
            String scheme = String.valueOf(endpoint.getScheme());
            if (endpoint.getHost() == null || !(scheme.equals("http") || scheme.equals("https"))) {
                throw usage(
                        "`" + endpoint + "` is not a valid endpoint",
                        "use a URL such as http://10.0.0.1:2379 or https://etcd1:2379");
            }
            if (scheme.equals("https") && tls.isEmpty()) {
                throw usage(
                        endpoint + " requires TLS, but no CA was given",
                        "specify the CA file and, if members require them, a client certificate and key");
            }
            if (scheme.equals("http") && tls.isPresent()) {
                throw usage(
                        "TLS files were given, but " + endpoint + " is not https",
                        "use https:// or omit the TLS files");
            }
        }
        atLeast("writers", writers, 1);
        atLeast("readers", readers, 0);
        atLeast("maximum keys", maxKeys, 1);
        if (perSecond.isPresent()) {
            atLeast("calls per second", perSecond.getAsInt(), 1);
        }
        if (readsPerSecond.isPresent()) {
            atLeast("reads per second", readsPerSecond.getAsInt(), 1);
        }
        checkCount("leases", leases);
        checkCount("watches", watches);
        if (valueSize < 1 || valueSize > 1_000_000) {
            throw usage(
                    "invalid value size: " + valueSize + " bytes",
                    "use 1 to 1000000 bytes; etcd rejects requests above 1.5 MiB");
        }
        if (!callDeadline.isPositive() || !verifyDeadline.isPositive()) {
            throw usage("deadlines must be positive", "use at least 1 ms");
        }
        if (prefix.isEmpty()) {
            throw usage("the key prefix is empty", "set a prefix; an empty one would match every key");
        }
    }

    private static void checkCount(String what, int count) throws Failure {
        atLeast(what, count, 0);
        if (count > MAX_LEASES_OR_WATCHES) {
            throw usage(what + ": " + count + " is too high", "choose at most " + MAX_LEASES_OR_WATCHES);
        }
    }

    private static void atLeast(String what, int value, int least) throws Failure {
        if (value < least) {
            throw usage(what + ": " + value + " is too low", "choose at least " + least);
        }
    }

    private static Failure usage(String why, String help) {
        return Failure.of(Failure.Kind.USAGE, "cannot start the load client")
                .why(why)
                .help(help);
    }
}
