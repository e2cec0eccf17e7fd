package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.access.probe.ProbeRetry;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Discovers the member on a host with one script, in one round trip. */
public final class MemberDiscovery {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** How long a result is shared, unless the host may have changed. */
    public static final Duration LIFETIME = Duration.ofSeconds(5);

    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    private final BinaryVersionCache digests;

    /**
     * @param digests the cache of binary digests and versions, which discovery reads and updates
     */
    public MemberDiscovery(BinaryVersionCache digests) {
        this.digests = digests;
    }

    /**
     * Returns the discovery script. A recent result may be reused if the host has not been changed
     * since.
     *
     * @param unit the unit name, with or without {@code .service}
     */
    public Script query(String unit) {
        return query(unit, LIFETIME);
    }

    /** Like {@link #query}, but never reuses a result. Used right before a change. */
    public Script askNow(String unit) {
        return query(unit, Duration.ZERO);
    }

    private Script query(String unit, Duration age) {
        return Script.of(ProbeScripts.MEMBER, TIMEOUT, new Value.Text(fullName(unit)), new Value.Text(digests.text()))
                .withImpact(new Script.Impact.Shared("etcd as " + fullName(unit), age));
    }

    /** Appends {@code .service} to a unit name that lacks it. */
    public static String fullName(String unit) {
        return unit.endsWith(".service") ? unit : unit + ".service";
    }

    /** Returns the cached content of a script resource of this package. */
    public static String text(String resource) {
        return SCRIPTS.computeIfAbsent(resource, file -> ScriptFactory.text(MemberDiscovery.class, file));
    }

    /** Runs discovery on a host. */
    public Member on(HostAccess host, String unit) throws Failure, InterruptedException {
        return answer(unit, ProbeRetry.run(host, query(unit), askNow(unit)));
    }

    /** Parses the result of {@link #query}. */
    public Member answer(String unit, ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot inspect the member")
                    .why(
                            reply.err().isBlank()
                                    ? "exit status " + reply.status()
                                    : reply.err().strip())
                    .help("the host needs systemd and coreutils; try `systemctl show " + unit + "`");
        }
        ProbeOutput facts = ProbeOutput.parse(reply.out());
        facts.rows("digest", 3).forEach(row -> digests.put(row[0], row[1], row[2]));
        return new MemberReader(facts).member(fullName(unit));
    }
}
