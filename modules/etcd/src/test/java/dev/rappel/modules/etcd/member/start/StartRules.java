package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.ArrayList;
import java.util.List;

/** Evaluates single start checks, whatever the severity of their faults. */
public final class StartRules {
    private StartRules() {}

    public static List<HostProblem> problems(HostAccess host, MemberStart start, StartCheck... checks)
            throws Exception {
        StartProbe probe = new StartProbe(host, MemberAccess.DEFAULTS, start);
        List<HostProblem> problems = new ArrayList<>();
        for (StartCheck check : checks) {
            check.rule().evaluate(start, probe).forEach(fault -> problems.add(fault.problem()));
        }
        return problems;
    }
}
