package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.stream.Stream;

/**
 * A start or restart on one host, as {@link ServiceGuard#reviewStart} gets it.
 *
 * @param change the call that starts the targets; it may change files too
 * @param before what happens on the machine between now and that call, oldest first
 * @param interrupted the members that are known to go down, or to have gone down, with the targets
 * @param checkpoints the guards' checkpoints of the machine in this run, by service, oldest first
 */
public record UpcomingStart(
        ServiceMember.Purpose purpose,
        List<MayStart> starts,
        PendingChange change,
        List<PendingChange> before,
        List<Interrupted> interrupted,
        List<Value.MapValue> checkpoints,
        Surroundings surroundings) {

    /** @param unit the member's {@link ServiceMember#unit} */
    public record Interrupted(String service, String unit) {}

    /**
     * What the playbook does beyond this host.
     *
     * @param before for each task between now and the start, its work on one of its hosts
     * @param allowsOutage see {@link #isInOutage}
     * @param startsOtherHosts whether the same task also starts something on another host of the partition
     */
    public record Surroundings(List<PendingChange> before, boolean allowsOutage, boolean startsOtherHosts) {}

    /** Whether a start is part of an outage: its play allows one, or it ends one that an earlier play may have begun. */
    public static boolean isInOutage(List<MayStart> starts, boolean allowedNow, boolean allowedEarlier) {
        return allowedNow || (allowedEarlier && starts.stream().noneMatch(MayStart::restarts));
    }

    /** Returns what these acts start or restart. */
    public static List<MayStart> startsOf(List<Act> acts) {
        return acts.stream().flatMap(UpcomingStart::startsOf).distinct().toList();
    }

    private static Stream<MayStart> startsOf(Act act) {
        if (act.effects(CommandOutline.class).findAny().isPresent() || act.reloadsService()) {
            return act.effects(MayStart.class);
        }
        return act.effects().stream().flatMap(effect -> switch (effect) {
            case MayStart start -> Stream.of(start);
            case ServiceStart(Disruption.Target target) -> Stream.of(new MayStart(target, false));
            case Disruption(Disruption.Target target, Disruption.Extent extent)
            when extent == Disruption.Extent.TEMPORARY || extent == Disruption.Extent.UNKNOWN ->
                Stream.of(new MayStart(target, true));
            default -> Stream.empty();
        });
    }

    public boolean reboots() {
        return change.acts().stream().anyMatch(Act::reboots);
    }
}
