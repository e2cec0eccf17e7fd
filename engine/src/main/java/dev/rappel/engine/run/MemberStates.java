package dev.rappel.engine.run;

import dev.rappel.engine.host.UnitStatus;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Observes the services that a play interrupts on one host, between two turns. */
record MemberStates(RunLog log, RunControl control, Plan plan, RunHosts hosts, Guards guards) {

    /** Whether the host's members are seen to serve. Without a guarded one, the units that the play has started count. */
    boolean serves(int play, String host) throws InterruptedException {
        control.expireObservations();
        try {
            Map<String, Optional<Entry>> services = services(play, host);
            for (var service : services.entrySet()) {
                HostSurvey survey = guards.survey(service.getKey(), play, host, service.getValue());
                if (!survey.failures().isEmpty() || survey.serving().isEmpty() || !areBack(play, host, survey)) {
                    return false;
                }
            }
            return !services.isEmpty() || unitsAreActive(play, host);
        } catch (Failure unknown) {
            return false;
        }
    }

    /** A member that was never seen to return may be running, but still loading or in a crash loop. */
    private boolean areBack(int play, String host, HostSurvey survey) throws Failure, InterruptedException {
        if (changes(play, host).stream().anyMatch(change -> change.isInEffect() && change.leavesMemberDown())) {
            for (AffectedMember member : survey.serving()) {
                if (!member.member().awaitBack(open(play, member))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean unitsAreActive(int play, String host) throws Failure, InterruptedException {
        for (Entry change : changes(play, host)) {
            for (String unit : change.loadsService() ? Subjects.units(change) : List.<String>of()) {
                UnitStatus status = UnitStatus.query(
                        hosts.connect(change.on(), change.invocation().user()), unit);
                if (!status.isActive() && !(change.hasSucceeded() && isNeverActive(status))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether systemd does not run the service, or the unit is a job that has finished. */
    private static boolean isNeverActive(UnitStatus status) {
        return status.get("ActiveState").isEmpty()
                || status.get("LoadState").equals("not-found")
                || (status.get("Type").equals("oneshot")
                        && status.get("ActiveState").equals("inactive"));
    }

    /** Returns a line for each guarded member of the host, such as {@code db serves, 3.6.14, leader}. */
    List<String> describe(int play, String host) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (var service : services(play, host).entrySet()) {
            try {
                HostSurvey survey = guards.survey(service.getKey(), play, host, service.getValue());
                for (AffectedMember member : survey.serving()) {
                    lines.add(member.service()
                            + (member.member().isQueryable() ? " serves" : " is running")
                            + member.member().version().map(", "::concat).orElse("")
                            + (member.member().isLeader(open(play, member)) ? ", leader" : ""));
                }
                if (survey.serving().isEmpty()) {
                    lines.add(service.getKey() + (survey.failures().isEmpty() ? " is DOWN" : " could not be checked"));
                }
            } catch (Failure failure) {
                lines.add(service.getKey() + " could not be checked: " + failure.what());
            }
        }
        return lines;
    }

    private HostAccess open(int play, AffectedMember member) throws Failure, InterruptedException {
        return hosts.open(new Place(play, 0, 0, member.host(), ""), member.host(), member.privileges());
    }

    /** Returns the guarded services, each with a change that has interrupted it if there is one. */
    private Map<String, Optional<Entry>> services(int play, String host) {
        Map<String, Optional<Entry>> services = new LinkedHashMap<>();
        plan.plays().get(play).clusters().stream()
                .filter(cluster -> cluster.hosts().contains(host))
                .forEach(cluster -> services.put(cluster.service(), Optional.empty()));
        for (Entry change : changes(play, host)) {
            change.interruptions().stream()
                    .map(Interruption::member)
                    .filter(member -> member.host().equals(host))
                    .forEach(member -> services.put(member.service(), Optional.of(change)));
        }
        return services;
    }

    private List<Entry> changes(int play, String host) {
        return log.ledger().entries(host).stream()
                .filter(change -> change.place().play() == play && !change.isInHook())
                .toList();
    }
}
