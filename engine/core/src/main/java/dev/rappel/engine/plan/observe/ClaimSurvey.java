package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the hosts of a cluster show about the runs that have claimed it.
 *
 * @param listings by host; a host that did not answer has none
 * @param vacated the machines that are known to run no member of a cluster
 */
public record ClaimSurvey(Map<String, HostClaim.Listing> listings, Set<Vacated> vacated) {
    /** A machine on which a cluster's quorum lists no member. */
    public record Vacated(HostClaim.Cluster cluster, String machine) {}

    public static ClaimSurvey take(Hosts hosts, Parallel parallel, List<String> names, RunAs privileges)
            throws InterruptedException {
        Map<String, HostClaim.Listing> listings = new ConcurrentSkipListMap<>();
        var _ = parallel.each(names, name -> {
            try {
                listings.put(name, hosts.claims(name, privileges));
            } catch (Failure unreachable) {
                // It gives no evidence.
            }
            return name;
        });
        return new ClaimSurvey(listings, Set.of());
    }

    /** Also asks a member's cluster whether it still has a member on each machine that a silent run was interrupting. */
    public static ClaimSurvey take(Hosts hosts, Parallel parallel, List<String> names, AffectedMember member)
            throws InterruptedException {
        ClaimSurvey survey = take(hosts, parallel, names, member.privileges());
        Set<Vacated> vacated = new HashSet<>();
        for (ClaimingRun run : survey.runs(member.claimed())) {
            for (HostClaim.Member claimed :
                    run.isAbandoned() ? ClaimingRun.members(run.claims()) : List.<HostClaim.Member>of()) {
                if (survey.areAllMembersElsewhere(hosts, member, claimed)) {
                    vacated.add(new Vacated(member.claimed(), claimed.machine()));
                }
            }
        }
        return new ClaimSurvey(survey.listings, vacated);
    }

    /** Names prove nothing across inventories, so each member must be found on another machine. */
    private boolean areAllMembersElsewhere(Hosts hosts, AffectedMember member, HostClaim.Member claimed)
            throws InterruptedException {
        List<String> others = listings.entrySet().stream()
                .filter(host -> !host.getValue().machine().equals(claimed.machine()))
                .map(Map.Entry::getKey)
                // A busy host may be the claimed machine under a new hostname.
                .filter(host -> workOn(host, claimed.unit()).isEmpty())
                .toList();
        try {
            return !others.isEmpty()
                    && member.member()
                            .isClusterConfinedTo(
                                    HostAccessWithPeers.partitionHosts(hosts, others, member.privileges()));
        } catch (Failure unknown) {
            return false;
        }
    }

    /** Returns the runs that have a claim for the cluster. */
    public List<ClaimingRun> runs(HostClaim.Cluster cluster) {
        Predicate<String> isVacated = machine -> vacated.contains(new Vacated(cluster, machine));
        Map<HostClaim.Owner, List<ClaimingRun.Claim>> byOwner = new LinkedHashMap<>();
        listings.forEach((host, listing) -> listing.claims().stream()
                .filter(claim -> claim.cluster().mayBe(cluster) && !mayBeForAnotherCluster(claim, isVacated))
                .forEach(claim -> byOwner.computeIfAbsent(claim.owner(), _ -> new ArrayList<>())
                        .add(new ClaimingRun.Claim(host, claim))));
        return byOwner.values().stream().map(claims -> judge(claims, isVacated)).toList();
    }

    /** Such a claim is over for this cluster only, so it must not be removed with the claims that have ended. */
    private static boolean mayBeForAnotherCluster(HostClaim.Rival claim, Predicate<String> isVacated) {
        List<HostClaim.Member> members = claim.intent().members();
        return claim.cluster().id().isEmpty()
                && claim.age().compareTo(HostClaim.EXPIRY) >= 0
                && !members.isEmpty()
                && members.stream().map(HostClaim.Member::machine).allMatch(isVacated);
    }

    private ClaimingRun judge(List<ClaimingRun.Claim> claims, Predicate<String> isVacated) {
        List<HostClaim.Member> members = ClaimingRun.members(claims);
        Stream<ClaimingRun.Work> commands = claims.stream()
                .filter(claim -> claim.rival().running())
                .map(ClaimingRun.Claim::host)
                .filter(host -> !isVacated.test(
                        Objects.requireNonNull(listings.get(host)).machine()))
                .map(ClaimingRun.Work::command);
        Stream<ClaimingRun.Work> jobs = members.stream()
                .filter(member -> !isVacated.test(member.machine()))
                .flatMap(member -> workOn(member).stream());
        // A run locks a host before it interrupts the member there, so it cannot act on hosts that this run has locked.
        boolean displaced = !members.isEmpty()
                && members.stream()
                        .allMatch(member -> hostOf(member)
                                .map(listings::get)
                                .filter(HostClaim.Listing::locked)
                                .isPresent());
        return new ClaimingRun(claims, displaced, Stream.concat(commands, jobs).toList());
    }

    private Optional<String> hostOf(HostClaim.Member member) {
        return listings.entrySet().stream()
                .filter(host -> host.getValue().machine().equals(member.machine()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Optional<ClaimingRun.Work> workOn(HostClaim.Member member) {
        return hostOf(member)
                .map(host -> workOn(host, member.unit()))
                .orElseGet(() -> Optional.of(unanswered(member.host())));
    }

    /** Returns why a stop, a start or a reboot of the member in this unit may still be in progress. */
    public Optional<ClaimingRun.Work> workOn(String host, String unit) {
        HostClaim.Listing listing = listings.get(host);
        if (listing == null) {
            return Optional.of(unanswered(host));
        }
        // The stop of any unit may take the member down, or delay its stop.
        return listing.jobs().stream()
                .filter(job -> job.type() != HostClaim.Job.Type.START
                        || job.unit().equals(unit)
                        || job.unit().equals(unit + ".service"))
                .max(Comparator.comparing(HostClaim.Job::type))
                .map(job -> new ClaimingRun.Work(
                        ClaimingRun.Work.Kind.JOB,
                        host,
                        switch (job.type()) {
                            case START -> job.unit() + " is still starting on " + host;
                            case STOP -> job.unit() + " is still stopping on " + host;
                            case REBOOT -> host + " is rebooting, or is scheduled to";
                            case UNKNOWN -> "systemd does not answer on " + host;
                        }));
    }

    private static ClaimingRun.Work unanswered(String host) {
        return new ClaimingRun.Work(
                ClaimingRun.Work.Kind.UNKNOWN,
                host,
                host + " is unreachable or not in the inventory, so its interruption may be in progress");
    }
}
