package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.systemd.PlannedUnitState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restarts a member at the same time as all other members. This bypasses the quorum guard, so the caller must ensure
 * that an outage is acceptable.
 */
public final class OutageRestart {
    private OutageRestart() {}

    public static Act act(Member member, Optional<Duration> deadline, String description) {
        return Act.quiet(
                        Act.Kind.INTERRUPT,
                        member.unit(),
                        description,
                        member.supervisor().start(member, MemberTimeouts.of(member, deadline)))
                .withAddedEffects(List.of(
                        new Disruption(member.supervisor().target(member), Disruption.Extent.OUTAGE),
                        new MayStart(member.supervisor().target(member), true),
                        new PlannedUnitState(member.unit(), true)));
    }

    /** Performs {@link #act}. If it fails, the error includes the member's log. */
    public static void run(HostAccess host, Act act) throws Failure, InterruptedException {
        for (Step step : act.steps()) {
            if (step instanceof Step.Run(Script script)) {
                ScriptResult reply = host.run(script);
                if (!reply.ok()) {
                    throw JournalExplainer.failure(host.name(), act.subject(), reply);
                }
            } else {
                var _ = MemberScripts.one(host, act.subject() + " was not started", step);
            }
        }
    }
}
