package dev.rappel.cli.session;

import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Limits a session to some hosts, and its output on this machine to one directory. Other tasks are skipped. */
public final class HostScope {
    private final Set<String> hosts;
    private final Path outputDirectory;
    private final Set<Confinement.SkippedTask> skipped = new LinkedHashSet<>();

    /** @param outputDirectory receives the files that tasks save on this machine */
    public HostScope(Collection<String> hosts, Path outputDirectory) {
        this.hosts = Set.copyOf(hosts);
        this.outputDirectory = outputDirectory;
    }

    /** Returns the tasks that were skipped since the previous call. */
    public synchronized List<Confinement.SkippedTask> takeSkipped() {
        List<Confinement.SkippedTask> taken = List.copyOf(skipped);
        skipped.clear();
        return taken;
    }

    /** Excludes hosts with a local connection, whose tasks are meant for this machine. */
    Confinement confinement(Map<String, ConnectionSettings> connections) {
        Set<String> remote = new HashSet<>(hosts);
        connections.forEach((host, settings) -> {
            if (settings.local()) {
                remote.remove(host);
            }
        });
        return new Confinement(remote, outputDirectory, this::add);
    }

    /** Removes the other hosts from the plays. */
    PlaybookSession restrict(PlaybookSession session) {
        List<String> outside = session.hosts().stream()
                .filter(host -> !session.calls().mayRunOn(host))
                .toList();
        session.plays().stream()
                .forEach(play -> play.hosts().stream()
                        .filter(outside::contains)
                        .forEach(host -> skip(play, host, session.calls())));
        return session.without(outside);
    }

    private void skip(Play play, String host, CallResolver calls) {
        for (Task task : play.tasks()) {
            add(new Confinement.SkippedTask(
                    CallResolver.title(task, _ -> new NameBindings.Unknown()),
                    host,
                    Confinement.Reason.OTHER_HOST,
                    !calls.isReadOnly(task)));
        }
    }

    private synchronized void add(Confinement.SkippedTask task) {
        skipped.add(task);
    }
}
