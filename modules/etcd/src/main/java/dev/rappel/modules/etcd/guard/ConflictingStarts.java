package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes the start of a unit that conflicts with a member's, for which systemd stops the member. */
final class ConflictingStarts {
    private static final String SCRIPT = ScriptFactory.text(ConflictingStarts.class, "conflicts.sh");

    private ConflictingStarts() {}

    static ObservationMethod<Act> withDisruptions(Act act) {
        // etcd's own modules are refused such a start. A unit that runs has no active conflicts, so its restart stops
        // none.
        boolean command = act.effects(CommandOutline.class).findAny().isPresent();
        if (act.effects(PlannedMemberStart.class).findAny().isPresent() || !(act.startsService() || command)) {
            return new ObservationMethod.Known<>(act);
        }
        String[] units = UpcomingStart.startsOf(List.of(act)).stream()
                .flatMap(start ->
                        start.target() instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty())
                .toArray(String[]::new);
        return units.length == 0
                ? new ObservationMethod.Known<>(act)
                : new ObservationMethod.Direct<>(host -> add(host, act, units));
    }

    private static Act add(HostAccess host, Act act, String[] units) throws Failure, InterruptedException {
        List<String> conflicts =
                SafetyQuery.of("the conflicts of " + units[0], SCRIPT, units).lines(host);
        if (conflicts.isEmpty()) {
            return act;
        }
        Act result = act;
        for (HostMembers.Server member :
                HostMembers.ifAny(host, MemberAccess.DEFAULTS.unit()).members()) {
            if (member.hasProcess() && conflicts.contains(member.unit())) {
                result = result.withAddedEffects(
                                List.of(new Disruption(new Disruption.Unit(member.unit()), Disruption.Extent.LASTING)))
                        .withNote("this stops " + member.unit() + " (Conflicts=)");
            }
        }
        return result;
    }
}
