package dev.rappel.engine.module;

import java.util.List;
import java.util.function.Predicate;

/**
 * The members of one service on a host.
 *
 * @param serving the members that serve, or that run and cannot be queried
 * @param anyDown whether there is also a member that is stopped, starting, or not part of a working cluster
 */
public record MembersOnHost(List<ServiceMember> serving, boolean anyDown) {
    public MembersOnHost {
        serving = List.copyOf(serving);
    }

    /** Divides members into those that serve and those that do not. */
    public static MembersOnHost of(List<ServiceMember> members, Predicate<ServiceMember> isDown) {
        return new MembersOnHost(
                members.stream().filter(isDown.negate()).toList(),
                members.stream().anyMatch(isDown));
    }
}
