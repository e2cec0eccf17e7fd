package dev.rappel.modules.etcd.job.creation;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether hosts that do not serve as one cluster may get a new one. Performs no I/O.
 *
 * <p>The rules rest on the order of a creation: every host has its {@link BootstrapFile} before the first member
 * starts, and a member's file stops being new as soon as it has data. So beside a host with data, only a host whose
 * file is new and has the same token belongs to the unfinished creation. Any other empty host has lost its data or is
 * an addition, and must not bootstrap.
 */
final class CreationRules {
    static final String START_OVER = "to start over with an empty cluster, stop etcd and delete its data and "
            + BootstrapFile.NAME + " (in /etc/etcd, or etcd_config_dir) on every host";

    /**
     * @param foreign what it has of an etcd that Rappel has not created
     * @param bootstrap present once Rappel has installed a member
     */
    record Host(
            String name, Optional<String> foreign, boolean hasData, boolean runs, Optional<BootstrapFile> bootstrap) {
        boolean hasStarted() {
            return hasData || runs || bootstrap.filter(file -> !file.isNew()).isPresent();
        }

        Host afterReset() {
            return new Host(name, foreign, false, false, bootstrap.map(file -> new BootstrapFile(file.token(), true)));
        }

        boolean isUnfinished() {
            return foreign.isEmpty() && bootstrap.filter(BootstrapFile::isNew).isPresent();
        }
    }

    sealed interface Verdict {}

    /** @param token empty if no member has been installed yet */
    record Proceed(Optional<String> token) implements Verdict {}

    /** Every member has started. Whether they serve is for a health check to say. */
    record Finished() implements Verdict {}

    record Refused(HostProblem problem) implements Verdict {}

    private CreationRules() {}

    static Verdict decide(List<Host> hosts) {
        List<Host> occupied =
                select(hosts, host -> host.hasStarted() || host.foreign().isPresent());
        if (occupied.isEmpty()) {
            return new Proceed(tokens(hosts).stream().findFirst());
        }
        List<Host> empty = select(hosts, host -> !host.hasData());
        if (empty.size() == hosts.size() && hosts.stream().noneMatch(Host::isUnfinished)) {
            return refuse(
                    describe(occupied) + ", but no host has data",
                    "if a cluster has lost its data, restore it with etcd-restore.yml; "
                            + (occupied.stream().allMatch(host -> host.foreign().isEmpty())
                                    ? START_OVER
                                    : "otherwise remove that etcd first"));
        }
        List<String> tokens = tokens(occupied);
        boolean isOneCreation = tokens.size() == 1
                && occupied.stream()
                        .allMatch(host ->
                                host.foreign().isEmpty() && host.bootstrap().isPresent());
        List<Host> lost = select(
                empty,
                host -> !isOneCreation
                        || !host.isUnfinished()
                        || !tokens(List.of(host)).equals(tokens));
        if (isOneCreation && lost.isEmpty()) {
            return hosts.stream().anyMatch(Host::isUnfinished)
                    ? new Proceed(Optional.of(tokens.getFirst()))
                    : new Finished();
        }
        if (lost.isEmpty()) {
            return refuse(
                    describe(occupied) + ", and these hosts do not serve as one cluster",
                    "check them with etcd-health.yml; a cluster is created only on hosts without etcd");
        }
        return refuse(
                "%s, and a new member on %s would form a second cluster"
                        .formatted(
                                describe(select(
                                        occupied,
                                        host -> !lost.contains(host)
                                                || host.foreign().isPresent())),
                                names(lost)),
                "add a host, or replace a member that has lost its data, with etcd-replace-member.yml; if the cluster has"
                        + " lost its quorum, use etcd-restore.yml");
    }

    private static Verdict refuse(String what, String help) {
        return new Refused(new HostProblem(what, help));
    }

    private static List<Host> select(List<Host> hosts, Predicate<Host> condition) {
        return hosts.stream().filter(condition).toList();
    }

    private static List<String> tokens(List<Host> hosts) {
        return hosts.stream()
                .flatMap(host -> host.bootstrap().stream())
                .map(BootstrapFile::token)
                .distinct()
                .toList();
    }

    private static String describe(List<Host> hosts) {
        return ClusterProblem.seen(hosts.stream()
                .map(host -> new ClusterProblem(host.name(), host.foreign().orElse("it has run a member"), ""))
                .toList());
    }

    private static String names(List<Host> hosts) {
        return hosts.stream().map(Host::name).collect(Collectors.joining(", "));
    }
}
