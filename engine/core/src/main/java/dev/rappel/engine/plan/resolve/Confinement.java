package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.module.LocalFileWriter;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Restricts the tasks of a rehearsal to some hosts, and their output on the controller to one directory. Other tasks
 * are skipped. This only keeps such tasks from failing: a rehearsal has no connection to any other host.
 *
 * @param skips receives each skipped task, possibly more than once and from several threads
 */
public record Confinement(Set<String> hosts, Path outputDirectory, Consumer<SkippedTask> skips) {
    /** Why a task is skipped. */
    public enum Reason {
        OTHER_HOST("its host is not part of the rehearsal"),
        HOOK("it belongs to a hook, which is meant for the real cluster's surroundings"),
        LOCAL_OUTPUT("it writes to this machine"),
        ANSIBLE("it needs Ansible, which a rehearsal does not start");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /**
     * A task that was skipped on a host.
     *
     * @param mayChange whether its module can change anything
     */
    public record SkippedTask(String title, String host, Reason reason, boolean mayChange) {}

    public Confinement {
        hosts = Set.copyOf(hosts);
    }

    CallResolution skip(String title, String host, Reason reason, boolean mayChange) {
        skips.accept(new SkippedTask(title, host, reason, mayChange));
        return new CallResolution.Skipped(reason.text());
    }

    /** Redirects what a call writes on the controller, or skips the call if its module cannot do that. */
    <A extends Record, S> CallResolution confine(CallResolution.Ready<A, S> ready) {
        if (!(ready.module() instanceof LocalFileWriter<A, S> writer)) {
            return ready;
        }
        return writer.redirectOutput(ready.call().args(), outputDirectory)
                .<CallResolution>map(args -> ready.with(ready.call().withArgs(args)))
                .orElseGet(() -> skip(ready.title(), ready.on(), Reason.LOCAL_OUTPUT, true));
    }
}
