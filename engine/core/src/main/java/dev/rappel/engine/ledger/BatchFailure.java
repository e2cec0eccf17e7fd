package dev.rappel.engine.ledger;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/**
 * A failure that nothing has rescued. It is journalled before the rollback starts and stays pending until the run has
 * ended, so that a resumed run finishes the rollback instead of moving on.
 *
 * @param task the index of the task at which the batch stopped
 * @param hosts the hosts that have failed or have not finished
 */
public record BatchFailure(int play, int task, List<HostState> hosts) {
    public BatchFailure {
        hosts = List.copyOf(hosts);
    }

    /**
     * @param failure empty for a host that was stopped by the failure of another
     * @param crashed whether the host had finished the play, and a service has crashed since
     * @param blocks the blocks with {@code always} that the host has not left, innermost first
     */
    public record HostState(String host, Optional<Failure> failure, boolean crashed, List<OpenBlock> blocks) {
        public HostState {
            blocks = List.copyOf(blocks);
        }

        /** Returns a host whose member was down at a stop request. Its blocks stay open, because {@code always} may run commands. */
        public static HostState stopped(String host) {
            return new HostState(
                    host, Optional.of(Failure.of(Failure.Kind.INTERRUPTED, "stopped on request")), false, List.of());
        }

        public boolean isStopped() {
            return failure.filter(why -> why.kind() == Failure.Kind.INTERRUPTED).isPresent();
        }
    }

    /**
     * A block by the indexes of its tasks.
     *
     * @param always the first of its {@code always} tasks that is still due
     * @param end the index after its last task
     */
    public record OpenBlock(int start, int always, int end) {}

    /** Whether there are rollbacks, and a stop request has caused them all. A resumed run then goes forward again. */
    public static boolean areStops(List<BatchFailure> failures) {
        return !failures.isEmpty()
                && failures.stream()
                        .allMatch(failure -> failure.hosts().stream().anyMatch(HostState::isStopped));
    }

    /** Returns the first host that failed. */
    public String culprit() {
        return hosts.stream()
                .filter(host -> host.failure().isPresent())
                .findFirst()
                .orElseThrow()
                .host();
    }
}
