package dev.rappel.cli.session;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The playbooks, inventory and connections of one command.
 *
 * @param hosts the names of the hosts to operate on
 */
public record PlaybookSession(
        LoadedPlaybooks loaded,
        Inventory inventory,
        List<String> hosts,
        CallResolver calls,
        HostConnections connections,
        KnownSecrets secrets,
        int forks)
        implements AutoCloseable {
    public PlaybookSession {
        hosts = List.copyOf(hosts);
    }

    PlaybookSession with(CallResolver other) {
        return new PlaybookSession(loaded, inventory, hosts, other, connections, secrets, forks);
    }

    /** Returns a session that excludes the given hosts and shares the connections of this session. */
    PlaybookSession without(Collection<String> excluded) {
        List<Playbook> remaining = loaded.playbooks().stream()
                .map(b -> new Playbook(
                        b.name(),
                        b.plays().stream().map(p -> p.without(excluded)).toList(),
                        b.knownTags()))
                .toList();
        return new PlaybookSession(
                new LoadedPlaybooks(
                        loaded.request(),
                        loaded.config(),
                        loaded.kinds(),
                        remaining,
                        loaded.problems(),
                        loaded.sources(),
                        loaded.rereader()),
                inventory,
                hosts.stream().filter(h -> !excluded.contains(h)).toList(),
                calls,
                connections,
                secrets,
                forks);
    }

    /** Refuses hosts that another run has locked, so that nobody is asked to approve a plan that cannot start. */
    public void requireUnlocked() throws Failure, InterruptedException {
        var _ = new Parallel(forks)
                .map(loaded.hosts().stream().filter(hosts::contains).toList(), host -> {
                    connections.requireUnlocked(host);
                    return host;
                });
    }

    public List<Play> plays() {
        return loaded.plays();
    }

    /**
     * Returns the local files that are known to be used before any host is contacted.
     *
     * @param whole the inventory that this session's is a part of
     */
    public List<Plan.FileHash> inputFiles(Inventory whole) {
        return Stream.concat(
                        PlanInputHashes.offline(loaded, whole).stream(),
                        LocalInputs.offline(plays(), inventory).files(_ -> true).stream())
                .distinct()
                .toList();
    }

    public Session engine() {
        return new Session(inventory, calls, connections, forks);
    }

    @Override
    public void close() {
        connections.close();
    }
}
