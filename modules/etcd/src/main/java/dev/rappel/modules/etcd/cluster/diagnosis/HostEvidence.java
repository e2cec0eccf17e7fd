package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ExitExplainer;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What was found on one host of an unhealthy cluster.
 *
 * @param name the member's configured name; empty if it is unknown
 * @param faults what would keep it from starting, or harm it
 * @param exit why it has exited by itself, with an {@link ExitExplainer} as the reason if that is recognized
 * @param expired its certificates and CAs that have expired
 * @param listenUrls where its process accepts peers
 */
public record HostEvidence(
        String host,
        String name,
        Presence presence,
        DataEvidence data,
        List<StartFindings.Finding> faults,
        Optional<Failure> exit,
        List<ExpiredFile> expired,
        List<String> listenUrls,
        Controls controls,
        Neighbours neighbours) {

    enum Presence {
        RUNNING,
        /** Stopped by a signal, such as SIGSTOP. */
        SUSPENDED,
        /** Stopped, or in a crash loop. */
        DOWN,
        /** The host has no etcd at all. */
        ABSENT,
        UNKNOWN
    }

    record ExpiredFile(String path, boolean isCa, boolean forPeers) {}

    /**
     * How an operator controls the member.
     *
     * @param start starts, restarts or continues it
     * @param artifact its binary or image
     * @param kept the minor versions that a version change has kept
     * @param canJoin whether the playbooks can create such a member
     * @param canIssue whether they can issue its certificates
     * @param restartsOnEdit whether a change of its options restarts it at once, as with a static pod
     */
    record Controls(
            String start,
            String stop,
            String log,
            String artifact,
            Set<MinorVersion> kept,
            boolean canJoin,
            boolean canIssue,
            boolean restartsOnEdit) {
        static final Controls NONE = new Controls("", "", "", "", Set.of(), true, true, false);
    }

    static HostEvidence without(String host, Presence presence) {
        return new HostEvidence(
                host,
                "",
                presence,
                DataEvidence.UNKNOWN,
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                Controls.NONE,
                Neighbours.NONE);
    }

    boolean isDown() {
        return presence == Presence.DOWN;
    }

    boolean hasExitedWith(ExitExplainer reason) {
        return exit.filter(failure -> failure.is(reason)).isPresent();
    }

    Remedy.Action start() {
        return new Remedy.OnHost(host, controls.start());
    }

    Remedy.Action stop() {
        return controls.stop().isEmpty() ? byHand("stop etcd") : new Remedy.OnHost(host, controls.stop());
    }

    Remedy.Action byHand(String instruction) {
        return new Remedy.ByHand("on " + host + ", " + instruction);
    }
}
