package dev.rappel.cli;

import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.inventory.ConnectionSettings;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.MissingLocalFileCheck;
import dev.rappel.engine.plan.OfflineTaskCheck;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.ResumeState;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Makes a plan from files, in the same way for {@code plan} and {@code run}: read everything, say
 * all that is wrong, connect to all hosts, observe them.
 */
final class PlanCreation implements AutoCloseable {
    private static final String LETTERS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private final CommandOutput outlets;
    private final ConnectingCommandOptions work;
    private final boolean become;
    private final Optional<RecordedRun> resumed;
    private Optional<PlaybookSession> site = Optional.empty();

    /** The end of the preparation. */
    sealed interface Result {
        /**
         * The plan, with all that it was made of.
         *
         * @param speaks whether a run of it would tell something, though it may change nothing
         * @param whole whether it is for all hosts, and none had to be left out
         */
        record Made(
                Plan plan,
                LearnedValues world,
                boolean speaks,
                PlaybookSession site,
                Duration took,
                boolean whole)
                implements Result {}

        /** No plan; the reasons have been shown. */
        record Ended(ExitCode code) implements Result {}
    }

    /**
     * @param become whether tasks that say nothing of it run as root
     */
    PlanCreation(CommandOutput outlets, ConnectingCommandOptions work, boolean become) {
        this(outlets, work, become, Optional.empty());
    }

    /**
     * @param resumed the run that the plan resumes
     */
    PlanCreation(
            CommandOutput outlets,
            ConnectingCommandOptions work,
            boolean become,
            Optional<RecordedRun> resumed) {
        this.resumed = resumed;
        this.outlets = outlets;
        this.work = work;
        this.become = become;
    }

    Result plan(List<Path> files, PlaybookOptions options) throws Failure, InterruptedException {
        LoadedPlaybooks reading = LoadedPlaybooks.of(files, options);
        if (!reading.problems().hasErrors()) {
            reading.misplaced().forEach(reading.problems()::add);
        }
        return plan(reading, options.asked(files, become), false);
    }

    /** Looks at the hosts that can be worked on, and says of the others why they cannot. */
    Result look(LoadedPlaybooks reading, PlanRequest asked) throws Failure, InterruptedException {
        return plan(reading, asked, true);
    }

    private Result plan(LoadedPlaybooks reading, PlanRequest asked, boolean inPart)
            throws Failure, InterruptedException {
        DiagnosticCollector problems = reading.problems();
        Optional<Inventory> inventory = reading.request().inventory();
        if (problems.hasErrors()) {
            outlets.problems(problems);
            return new Result.Ended(ExitCode.INVALID);
        }
        if (inventory.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "no inventory was given, so there are no hosts")
                    .help("give it with -i INVENTORY");
        }
        MissingLocalFileCheck.missing(reading.playbooks(), inventory.get()).forEach(problems::add);
        KnownSecrets secrets = outlets.secrets();
        ConnectionSettingsByHost connections =
                ConnectionSettingsByHost.of(reading, inventory.get(), secrets, problems);
        Map<String, ConnectionSettings> all = connections.all();
        CallResolver calls =
                new CallResolver(
                        reading.request().modules(),
                        all,
                        become,
                        secrets,
                        reading.playbooks(),
                        resumed.map(run -> run.missed().changes()).orElse(Set.of()),
                        resumed.map(RecordedRun::resumeState).orElse(ResumeState.NONE));
        if (!problems.hasErrors()) {
            OfflineTaskCheck.wrong(reading.playbooks(), calls, inventory.get(), secrets)
                    .forEach(problems::add);
        }
        outlets.problems(problems);
        if (problems.hasErrors()) {
            return new Result.Ended(ExitCode.INVALID);
        }
        // Nobody types a password only to hear that a file is wrong.
        EnteredPasswords passwords = work.passwords();
        passwords.hide(secrets);
        PlaybookSession made =
                new PlaybookSession(
                        reading,
                        inventory.get(),
                        connections.used(),
                        calls,
                        HostConnections.open(
                                connections.targets(passwords), TerminalQuestions.passphrases()),
                        secrets,
                        work.forks());
        site = Optional.of(made);
        SequencedMap<String, Failure> unreachable = made.connect();
        if (!unreachable.isEmpty()) {
            boolean spares = made.spares(unreachable.keySet());
            outlets.unreachable(unreachable, made.hosts().size(), spares);
            if (!spares && (!inPart || unreachable.size() == made.hosts().size())) {
                return new Result.Ended(ExitCode.UNREACHABLE);
            }
            made = made.without(unreachable.keySet());
        }
        long start = System.nanoTime();
        PlaybookSession.Planned planned =
                made.plan(newId(), asked, List.copyOf(unreachable.keySet()));
        return new Result.Made(
                planned.plan(),
                planned.world(),
                planned.speaks(),
                made,
                Duration.ofNanos(System.nanoTime() - start),
                unreachable.isEmpty());
    }

    /** Three letters and digits that cannot be taken for each other. */
    static String newId() {
        SecureRandom random = new SecureRandom();
        StringBuilder id = new StringBuilder();
        while (id.length() < 3) {
            id.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return id.toString();
    }

    @Override
    public void close() {
        site.ifPresent(PlaybookSession::close);
    }
}
