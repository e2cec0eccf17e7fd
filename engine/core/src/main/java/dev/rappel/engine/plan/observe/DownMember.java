package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.RunAs;

/**
 * A member that does not serve. It can come back at any moment, and a disruption would then take it down.
 *
 * @param privileges the user that its guard runs as on its host
 */
public record DownMember(String service, String host, String unit, RunAs privileges) {
    public boolean is(AffectedMember member) {
        return service.equals(member.service())
                && host.equals(member.host())
                && unit.equals(member.member().unit());
    }
}
