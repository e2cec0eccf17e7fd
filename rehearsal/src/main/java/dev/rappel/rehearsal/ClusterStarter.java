package dev.rappel.rehearsal;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Starts a twin's members with production's units, and waits until the cluster is healthy. */
final class ClusterStarter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** The number of restarts by systemd after which a member counts as unable to start. */
    private static final int MAX_RESTARTS = 2;

    /** The number of times that a running member may refuse its status before the credentials count as wrong. */
    private static final int MAX_REFUSALS = 10;

    private final List<TwinMember> voters;
    private final List<TwinMember> learners;
    private final Optional<EtcdLogin> login;
    private final Duration timeout;

    ClusterStarter(List<TwinMember> members, Optional<EtcdLogin> login, Duration timeout) {
        this.voters = members.stream().filter(m -> !m.captured().learner()).toList();
        this.learners = members.stream().filter(m -> m.captured().learner()).toList();
        this.login = login;
        this.timeout = timeout;
    }

    /**
     * Starts the voters, then adds and starts the learners, which a restore cannot create.
     *
     * @param version the lowest version among the members, which decides the cluster version
     * @return for each member, the required units that the twin replaced with stand-ins
     */
    Map<String, List<String>> start(EtcdVersion version, ProgressListener.Step step)
            throws Failure, InterruptedException {
        Map<String, List<String>> standIns = new LinkedHashMap<>();
        List<List<String>> ofVoters = Parallel.untilFailure(voters, ClusterStarter::startUnit);
        for (int i = 0; i < voters.size(); i++) {
            standIns.put(voters.get(i).name(), ofVoters.get(i));
        }
        // A new cluster reports version 3.0 at first. With a learner on a lower version, it never reports that one.
        String expected = learners.isEmpty() ? version.minorLine() + ".0" : "";
        await(
                voters,
                answer -> answer.clusterVersion().startsWith(expected)
                        && !answer.clusterVersion().startsWith("3.0.")
                        && (version.minor() < 6 || answer.storageVersion().isPresent()),
                step);
        for (TwinMember learner : learners) {
            step.now("adding the learner " + learner.name());
            add(learner);
            standIns.put(learner.name(), startUnit(learner));
            await(List.of(learner), _ -> true, step);
        }
        return standIns;
    }

    /** Creates a user with the root role, so that the twin need not store production's password. */
    EtcdLogin createUser(String name) throws Failure, InterruptedException {
        EtcdLogin user = new EtcdLogin(name, UUID.randomUUID().toString());
        String what = "cannot create the etcd user " + name + " in the twin";
        TwinScripts.expect(etcdctl("user", "add", name, "--new-user-password=" + user.password()), what);
        TwinScripts.expect(etcdctl("user", "grant-role", name, "root"), what);
        return user;
    }

    private static List<String> startUnit(TwinMember member) throws Failure, InterruptedException {
        return TwinScripts.expect(
                member.script("start", List.of(member.unit())),
                "cannot start " + member.unit() + " on the twin of " + member.name());
    }

    /** Retries, because etcd accepts a new member only after all voters have been connected for 5 s. */
    private void add(TwinMember learner) throws Failure, InterruptedException {
        CapturedMember captured = learner.captured();
        LocalCommand add = etcdctl(
                "member", "add", captured.name(), "--learner", "--peer-urls=" + String.join(",", captured.peerUrls()));
        long end = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < end) {
            if (add.run().ok()) {
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        TwinScripts.expect(add, "cannot add the learner " + learner.name() + " to the twin");
    }

    private LocalCommand etcdctl(String... arguments) {
        TwinMember first = voters.getFirst();
        return first.etcdctl(List.of(first.endpoint().url()), login, List.of(arguments));
    }

    private void await(List<TwinMember> members, Predicate<LabMemberStatus.Answer> isReady, ProgressListener.Step step)
            throws Failure, InterruptedException {
        AtomicLong ready = new AtomicLong();
        Parallel.untilFailure(members, member -> {
            await(member, isReady);
            step.now(ready.incrementAndGet() + " of " + members.size() + " ready");
            return member;
        });
    }

    /** etcd serves clients only after it has published itself through raft, so an answer implies a quorum. */
    private void await(TwinMember member, Predicate<LabMemberStatus.Answer> isReady)
            throws Failure, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        int refusals = 0;
        while (true) {
            TwinMember.Probe probe = member.probe(login);
            LabMemberStatus status = probe.status();
            if (status.unit().equals("active")
                    && status.answer().filter(isReady).isPresent()) {
                return;
            }
            if (status.unit().equals("failed") || probe.restarts() >= MAX_RESTARTS) {
                throw notReady(member, member.unit() + " failed").evidence(member.journal());
            }
            if (probe.servesVersion() && status.answer().isEmpty() && ++refusals >= MAX_REFUSALS) {
                throw notReady(member, "it runs, but does not report its status")
                        .evidence(member.endpointStatus(login).lastLines(2))
                        .help(
                                "with authentication, set etcd_auth_user and etcd_auth_password to a user with the root role");
            }
            if (System.nanoTime() > end) {
                throw notReady(
                                member,
                                "%s is %s after %d s".formatted(member.unit(), status.unit(), timeout.toSeconds()))
                        .evidence(member.journal());
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static Failure notReady(TwinMember member, String why) {
        return Failure.of(Failure.Kind.FAILED, "etcd on the twin of " + member.name() + " did not become ready")
                .why(why);
    }
}
