package dev.rappel.lab.cluster;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Waits until a member's unit is active and etcd responds at its client URL with the expected
 * version, if one is given. etcd serves that URL only after publishing itself through raft, so a
 * response also implies a leader.
 *
 * @param timeout the timeout for each member
 */
record ReadinessCheck(Optional<EtcdVersion> version, TlsMode tls, Duration timeout) {
    /** Waits for all members in parallel. */
    void await(List<PlacedMember> members, ProgressListener.Step step) throws Failure, InterruptedException {
        AtomicInteger ready = new AtomicInteger();
        Parallel.untilFailure(members, placed -> {
            await(placed);
            step.now(ready.incrementAndGet() + " of " + members.size() + " ready");
            return placed;
        });
    }

    /**
     * Waits until one member is ready.
     *
     * @throws Failure with the last journal lines if the unit fails or the wait times out
     */
    void await(PlacedMember placed) throws Failure, InterruptedException {
        List<String> arguments = new ArrayList<>();
        arguments.add(placed.member().clientUrl());
        arguments.add("\"etcdserver\":" + version.map(v -> "\"" + v + "\"").orElse(""));
        arguments.add(Long.toString(timeout.toSeconds()));
        arguments.addAll(ClientToolSettings.curl(tls));
        LocalCommand.Result result = placed.run(LabMemberScripts.AWAIT, timeout, arguments);
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "etcd on " + placed.host().name() + " did not become ready")
                    .why(
                            result.status() == 3
                                    ? "the systemd unit failed repeatedly"
                                    : "no response%s within %d s; %s"
                                            .formatted(
                                                    version.map(v -> " with version " + v)
                                                            .orElse(""),
                                                    timeout.toSeconds(),
                                                    result.lastLine()))
                    .evidence(placed.journal());
        }
    }
}
