package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.observe.ClaimingRun;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** One run's claims for a cluster. A host that does not answer is skipped by every operation. Thread-safe. */
final class HeldClaims {
    private final Hosts hosts;
    private final Parallel parallel;
    private final HostClaim.Cluster cluster;
    private final HostClaim.Owner owner;

    /** Oldest first. A claim that has lapsed stays beside its replacement, because a script may be fenced by it. */
    private final List<Held> claims = new CopyOnWriteArrayList<>();

    private record Held(String host, HostClaim claim) {}

    HeldClaims(Hosts hosts, Parallel parallel, HostClaim.Cluster cluster, HostClaim.Owner owner) {
        this.hosts = hosts;
        this.parallel = parallel;
        this.cluster = cluster;
        this.owner = owner;
    }

    /** Returns the latest claim on a host, which may have lapsed. */
    Optional<HostClaim> on(String host) {
        return List.copyOf(claims).reversed().stream()
                .filter(held -> held.host().equals(host))
                .map(Held::claim)
                .findFirst();
    }

    boolean isHeld(String host) {
        return on(host).filter(HostClaim::isHeld).isPresent();
    }

    /** Claims those of the hosts on which no claim is held. Returns the hosts that were or are claimed now. */
    List<String> write(List<String> names) throws InterruptedException {
        List<Optional<String>> claimed = parallel.each(names, host -> {
            try {
                if (!isHeld(host)) {
                    claims.add(new Held(host, hosts.claim(host, cluster, owner)));
                }
                return Optional.of(host);
            } catch (Failure unavailable) {
                return Optional.empty();
            }
        });
        return claimed.stream().flatMap(Optional::stream).toList();
    }

    void publish(HostClaim.Intent intent) throws InterruptedException {
        var _ = parallel.each(List.copyOf(claims), held -> {
            held.claim().publish(intent);
            return held;
        });
    }

    void release() throws InterruptedException {
        List<Held> all = List.copyOf(claims);
        claims.clear();
        var _ = parallel.each(
                all,
                held -> held.claim().release()
                        || remove(held.host(), RunAs.LOGIN, held.claim().file()));
    }

    void abandon() {
        claims.forEach(held -> held.claim().abandon());
        claims.clear();
    }

    /** Removes the claims of runs whose reservation is over. */
    void evict(List<ClaimingRun> runs, RunAs privileges) throws InterruptedException {
        var _ = parallel.each(
                runs.stream().flatMap(run -> run.claims().stream()).toList(),
                claim -> remove(claim.host(), privileges, claim.rival().file()));
    }

    private boolean remove(String host, RunAs privileges, String file) throws InterruptedException {
        try {
            hosts.removeClaim(host, privileges, file);
            return true;
        } catch (Failure unreachable) {
            return false;
        }
    }
}
