package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether the services that tasks started still run. A service may well end seconds after
 * its start, and a roll that goes on would take the next one down the same way.
 */
record StartedServicesCheck(RunContext context) {

    /**
     * The tasks of a batch are done: what later ones have started anew, or stopped with a program
     * of their own, is meant to be as it is now.
     */
    void settle(List<String> hosts) throws InterruptedException {
        // Also where tasks were delegated to.
        List<String> workedOn =
                Stream.concat(
                                hosts.stream(),
                                hosts.stream()
                                        .flatMap(host -> context.changes().begun(host).stream())
                                        .map(StartedChange::on))
                        .distinct()
                        .toList();
        List<Boolean> _ =
                context.parallel()
                        .each(
                                workedOn,
                                host -> {
                                    try {
                                        settle(host);
                                        return true;
                                    } catch (InterruptedException stopped) {
                                        return false;
                                    }
                                });
    }

    private void settle(String host) throws InterruptedException {
        List<StartedChange> done = context.changes().done(host);
        for (int i = 0; i < done.size(); i++) {
            StartedChange one = done.get(i);
            List<StartedChange> later = done.subList(i + 1, done.size());
            if (one.started().isEmpty()) {
                continue;
            }
            if (later.stream().anyMatch(l -> isAboutSame(one, l))) {
                one.started(Optional.empty());
            } else if (later.stream().anyMatch(StartedChange::changesAnything)) {
                boolean program = later.stream().anyMatch(StartedServicesCheck::isProgram);
                one.started(now(one, one.started().get(), program));
            }
        }
    }

    private static boolean isAboutSame(StartedChange one, StartedChange later) {
        List<String> places = one.acts().stream().map(Act::place).toList();
        return later.acts().stream().map(Act::place).anyMatch(places::contains);
    }

    private static boolean isProgram(StartedChange later) {
        return later.changesAnything() && later.undo() instanceof Undo.Impossible;
    }

    private static Optional<StartedChange.Started> now(
            StartedChange one, StartedChange.Started before, boolean mayBeStopped)
            throws InterruptedException {
        try {
            Optional<StartedChange.Started> now =
                    before.look()
                            .now()
                            .name()
                            .map(name -> new StartedChange.Started(name, before.look()));
            return mayBeStopped ? now : now.or(one::started);
        } catch (Failure unseen) {
            return mayBeStopped ? Optional.empty() : Optional.of(before);
        }
    }

    /**
     * The hosts on which something has ended that a task had started there, each with the first.
     */
    List<HostFailure> ended(List<String> hosts) throws InterruptedException {
        List<HostFailure> wrong = new ArrayList<>();
        for (HostResult end : context.parallel().each(hosts, this::look)) {
            switch (end) {
                case HostResult.Well _, HostResult.Deferred _ -> {}
                case HostResult.Stopped _ -> throw new InterruptedException();
                case HostResult.Failed(String host, Failure failure) ->
                        wrong.add(new HostFailure(host, failure, Optional.empty(), false));
            }
        }
        return wrong;
    }

    private HostResult look(String host) {
        try {
            for (StartedChange one : context.changes().done(host)) {
                if (!one.on().equals(host)) {
                    // Looked at under its own name.
                    continue;
                }
                Optional<Failure> ended = context.stop().breakable(() -> ended(one));
                if (ended.isPresent()) {
                    Failure told = context.settings().secrets().mask(ended.get());
                    context.tell(new Event.TaskFailed(context.now(), one.place(), told));
                    return new HostResult.Failed(one.place().host(), told);
                }
            }
            return new HostResult.Well();
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        }
    }

    private static Optional<Failure> ended(StartedChange one) throws InterruptedException {
        if (one.started().isEmpty()) {
            return Optional.empty();
        }
        StartedChange.Started then = one.started().get();
        try {
            StartedChange.Running now = then.look().now();
            if (now.name().equals(Optional.of(then.name()))) {
                return Optional.empty();
            }
            // Told once; what is done about it may start another one.
            one.started(Optional.empty());
            Failure ended =
                    Failure.of(
                            Failure.Kind.FAILED,
                            one.place().title()
                                    + ": "
                                    + then.name()
                                    + " has stopped since it was started");
            String found =
                    now.name().map(name -> name + " runs now").orElse("nothing runs there now");
            return Optional.of(
                    now.why()
                            .map(w -> ended.why(found + "; " + w.why()).help(w.help()))
                            .orElseGet(() -> ended.why(found)));
        } catch (Failure unseen) {
            // Whether a host is lost is for others to tell.
            return Optional.empty();
        }
    }
}
