package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.change.restart.CrashLoopWatch;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** A member that may be reading its database. Its version can still change the data, and it cannot be asked anything. */
record LoadingMember(HostAccess host, String unit, MemberAccessByHost connections) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Set<MemberReason> NOT_READY =
            EnumSet.of(MemberReason.TIMEOUT, MemberReason.CONNECTION_REFUSED, MemberReason.NOT_RUNNING);

    /**
     * Waits until it answers, is stopped or keeps crashing. A member that never gets ready must remain repairable, so the
     * end of the deadline is no failure.
     *
     * @param deadline counts from the start of its process, so that consecutive waits share it
     */
    void await(Member member, Duration deadline) throws Failure, InterruptedException {
        long age = member.process()
                .map(process -> (long) (member.host().clock() - process.started()))
                .orElse(0L);
        Countdown time = new Countdown(host, deadline.minusSeconds(age));
        CrashLoopWatch crashes = new CrashLoopWatch(member.unit(), member.supervisor());
        while (!time.isOver() && isLoading() && !keepsCrashing(crashes)) {
            host.reportProgress("waiting for " + member.displayName() + " to load its data " + time
                    + "; the limit is etcd_start_deadline");
            host.pause(POLL_INTERVAL);
        }
    }

    private boolean isLoading() throws Failure, InterruptedException {
        HostMembers.State state =
                HostMembers.query(host, unit).findOrStopped(unit).state();
        if (state != HostMembers.State.ACTIVE) {
            return state == HostMembers.State.CHANGING;
        }
        try (EtcdClient rpc = new Etcd(host, connections).client()) {
            var _ = rpc.status();
            return false;
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return NOT_READY.contains(MemberReason.of(failure));
        }
    }

    private boolean keepsCrashing(CrashLoopWatch crashes) throws Failure, InterruptedException {
        try {
            crashes.check(host);
            return false;
        } catch (Failure crash) {
            Failures.throwIfUnreachable(crash);
            return true;
        }
    }
}
