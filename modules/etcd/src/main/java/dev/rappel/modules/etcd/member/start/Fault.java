package dev.rappel.modules.etcd.member.start;

import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.Optional;
import java.util.Set;

/**
 * What a rule has found.
 *
 * @param restsOn the inputs on which this fault depends, besides those of its check
 * @param acceptedBy the variable with which the operator has accepted it
 */
record Fault(Severity severity, HostProblem problem, Set<StartInput> restsOn, Optional<String> acceptedBy) {
    enum Severity {
        /** Evidence that the member would not start, or would lose data, identity or access control. */
        HARM,
        /** May be intended, or is not proven. It blocks only the etcd modules. */
        RISK,
        ADVICE
    }

    static Fault harm(HostProblem problem) {
        return new Fault(Severity.HARM, problem, Set.of(), Optional.empty());
    }

    static Fault risk(HostProblem problem) {
        return new Fault(Severity.RISK, problem, Set.of(), Optional.empty());
    }

    static Fault advice(HostProblem problem) {
        return new Fault(Severity.ADVICE, problem, Set.of(), Optional.empty());
    }

    static Fault harmIf(boolean proven, HostProblem problem) {
        return proven ? harm(problem) : risk(problem);
    }

    Fault restingOn(StartInput input) {
        return new Fault(severity, problem, Set.of(input), acceptedBy);
    }

    /** @param isSet whether the operator has set that variable */
    Fault waivedBy(String variable, boolean isSet) {
        return isSet ? new Fault(severity, problem, restsOn, Optional.of(variable)) : this;
    }
}
