package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.command.CommandOutliner;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.guard.DefaultGuardSettings;
import dev.rappel.modules.etcd.guard.EtcdGuard;
import java.util.List;
import java.util.Optional;

/** The changes of a playbook, with the effects that their modules declare. */
final class TestChanges {
    static final Disruption.Target ETCD = new Disruption.Unit("etcd.service");
    static final PendingChange RESTART = of("systemd", new Disruption(ETCD, Disruption.Extent.TEMPORARY));
    static final PendingChange STOP = of("systemd", new Disruption(ETCD, Disruption.Extent.LASTING));
    static final PendingChange START = of("systemd", new ServiceStart(ETCD));

    private TestChanges() {}

    /** Whatever controls a service has side effects. */
    static PendingChange of(String module, Effect... effects) {
        return new PendingChange(
                module,
                List.of(Act.quiet(Act.Kind.INTERRUPT, "subject", "").withAddedEffects(List.of(effects))),
                false);
    }

    static PendingChange shell(String script) {
        return of(
                "shell",
                CommandOutliner.effects(List.of("sh", "-c", script), "", Optional.empty())
                        .toArray(Effect[]::new));
    }

    static PendingChange edit(String path, String before, String after, Effect... effects) {
        Act.Difference difference = new Act.Difference(new Value.Text(before), new Value.Text(after));
        return new PendingChange(
                "copy",
                List.of(new Act(Act.Kind.CHANGE, path, "", Optional.of(difference), false, List.of())
                        .withAddedEffects(List.of(effects))),
                true);
    }

    static PendingChange install(String version) {
        return of("etcd.binary", new PlannedBinary("/bin/etcd", VersionNumber.parse(version), false));
    }

    /** Returns the start that the last of these changes makes, on this host alone. */
    static UpcomingStart upcoming(ServiceMember.Purpose purpose, boolean allowsOutage, PendingChange... changes) {
        PendingChange last = changes[changes.length - 1];
        List<PendingChange> before = List.of(changes).subList(0, changes.length - 1);
        return new UpcomingStart(
                purpose,
                UpcomingStart.startsOf(last.acts()),
                last,
                before,
                List.of(),
                List.of(),
                new UpcomingStart.Surroundings(before, allowsOutage, false));
    }

    static StartReview review(FakeMemberHost host, Waivers waivers, UpcomingStart start) throws Exception {
        return new EtcdGuard().reviewStart(host, start, new DefaultGuardSettings(waivers));
    }

    static StartReview review(FakeMemberHost host, PendingChange... changes) throws Exception {
        return review(host, Waivers.NONE, upcoming(ServiceMember.Purpose.PLAN, false, changes));
    }
}
