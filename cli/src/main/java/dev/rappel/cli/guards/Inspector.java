package dev.rappel.cli.guards;

import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;

/** Queries the hosts of a session with the guards of one file, in parallel. Read-only. */
final class Inspector {
    /** Selects the hosts, and gives them the variables and the become user that a playbook would. It is never run. */
    static final SourceText PLAY =
            new SourceText("rappel guards", "- hosts: all\n  become: true\n  tasks:\n    - facts: {}\n");

    private final PlaybookSession session;
    private final Play play;
    private final List<DeclaredGuard> guards;
    private final boolean become;
    private final Map<RunAs, List<HostAccess>> accessByUser = new ConcurrentHashMap<>();

    private record Reply(String host, List<Inspection.Finding> findings, Optional<Failure> failure) {}

    /** @param session a session of {@link #PLAY} */
    Inspector(PlaybookSession session, List<DeclaredGuard> guards, boolean become) {
        this.session = session;
        this.play = session.plays().getFirst();
        this.guards = List.copyOf(guards);
        this.become = become;
    }

    Inspection inspect() throws InterruptedException {
        List<Inspection.Finding> findings = new ArrayList<>();
        SequencedMap<String, Failure> failures = new LinkedHashMap<>();
        for (Reply reply : new Parallel(session.forks()).each(play.hosts(), this::query)) {
            findings.addAll(reply.findings());
            reply.failure().ifPresent(failure -> failures.put(reply.host(), failure));
        }
        return new Inspection(play.hosts(), findings, failures);
    }

    private Reply query(String host) throws InterruptedException {
        GuardSettings settings = new MemberFinder(session.calls(), play, new LearnedValues()).settings();
        HostAccess access = access(host);
        List<Inspection.Finding> findings = new ArrayList<>();
        try {
            for (DeclaredGuard guard : guards) {
                for (GuardReport report : guard.inspect(access, settings)) {
                    findings.add(new Inspection.Finding(host, guard.service(), report));
                }
            }
            return new Reply(host, findings, Optional.empty());
        } catch (Failure failure) {
            return new Reply(host, findings, Optional.of(failure));
        }
    }

    private HostAccess access(String host) {
        RunAs user = become
                ? session.calls()
                        .privileges(
                                play.tasks().getFirst(),
                                session.inventory().host(host).orElseThrow())
                : RunAs.LOGIN;
        return accessByUser
                .computeIfAbsent(
                        user, _ -> HostAccessWithPeers.partitionHosts(session.connections(), play.hosts(), user))
                .get(play.hosts().indexOf(host));
    }
}
