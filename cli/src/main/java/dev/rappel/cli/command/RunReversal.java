package dev.rappel.cli.command;

import dev.rappel.cli.session.History;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/** Starts or continues the {@code undo} of a run, together with the runs that have resumed it. */
final class RunReversal {
    private final PlanAndRun run;
    private final History history;

    /** The first run that is still recorded, and those that have continued it. */
    private final List<RunHistory.Entry> chain;

    RunReversal(PlanAndRun run, History history, RunHistory.Entry entry) throws Failure {
        this.run = run;
        this.history = history;
        this.chain = history.chainOf(entry);
    }

    ExitCode undo(PlaybookOptions given, RemainingHosts remaining, UndoOptions options)
            throws Failure, InterruptedException {
        RunHistory.Entry latest = chain.getLast();
        latest.requireEnded();
        refuseIfPlaybookIsNeeded();
        if (latest.run().hasIrreversibleOutage()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            chain.getFirst().run().name() + " cannot be reverted with `rappel undo`")
                    .why("it has replaced a whole service's state; nothing was touched")
                    .evidence(latest.run().irreversible().stream()
                            .map(change -> change.place().host() + "  " + change.line())
                            .toList())
                    .help("for a restore, docs/guides/restore.md describes how to return to the previous data");
        }
        if (!latest.run().isUndoable()) {
            List<String> lines = new ArrayList<>(
                    List.of("Nothing to undo: " + chain.getFirst().run().name() + " has no reversible changes left."));
            OutputSanitizer style = OutputCapabilities.out(run.secrets());
            latest.run()
                    .irreversible()
                    .forEach(change -> lines.add(
                            style.line("  cannot be undone: " + change.place().host() + "  " + change.line())));
            List<String> staying = latest.run().notUndone();
            if (latest.run().irreversible().isEmpty()) {
                staying.forEach(line -> lines.add(style.line("  " + line)));
            }
            NextCommandText.lines(latest.run().reversalsOfRemainingActs())
                    .forEach(line -> lines.add("  " + style.text(line)));
            history.runs().latestUndoable().ifPresent(other -> {
                lines.add(style.line("Changes of another run are still in place: "
                        + other.plan().line()));
                NextCommandText.lines(List.of(new NextCommands(other.plan(), run.secrets()).undo(other.name())))
                        .forEach(line -> lines.add("  " + style.text(line)));
            });
            run.output().text(lines);
            return staying.isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE;
        }
        requireKnown(options);
        // Without its state, which a resumed run may have superseded.
        run.announce(text -> "undoing " + text.title(chain.getFirst().run()));
        return execute(given, remaining, options, false);
    }

    /** A misspelt {@code --skip} must not let its subject be reverted. */
    private void requireKnown(UndoOptions options) throws Failure {
        for (String given : Stream.concat(options.skip().stream(), options.overwrite().stream())
                .toList()) {
            String name = given.startsWith("/") ? given : given.substring(given.lastIndexOf(' ') + 1);
            if (!chain.getLast().run().hasSubject(name)) {
                throw Failure.of(Failure.Kind.USAGE, "the run has not changed " + given)
                        .help("name a subject as the plan shows it: run `rappel undo` without this option");
            } else if (options.skip().contains(given) && options.overwrite().contains(given)) {
                throw Failure.of(Failure.Kind.USAGE, given + " is given to both --skip and --overwrite")
                        .help("choose one");
            }
        }
    }

    /** Returns what the runs since this one have changed and not undone. */
    private List<UndoOptions.LaterChange> laterChanges() throws Failure {
        RecordedRun first = chain.getFirst().run();
        Map<String, RecordedRun> latest = new LinkedHashMap<>();
        history.runs().since(first.began()).stream()
                .sorted(Comparator.comparing(RecordedRun::began))
                .forEach(later -> latest.put(later.origin(), later));
        latest.remove(first.origin());
        SequencedMap<List<String>, UndoOptions.LaterChange> changes = new LinkedHashMap<>();
        latest.forEach((name, later) -> later.entries().stream()
                .filter(entry -> entry.undo() instanceof Undo.Steps)
                .forEach(entry -> Subjects.of(entry)
                        .forEach(subject -> changes.putLast(
                                List.of(entry.on(), subject.text()),
                                new UndoOptions.LaterChange(entry.on(), subject.text(), name)))));
        return List.copyOf(changes.values());
    }

    /** Continues an undo that was stopped, has failed or was killed. */
    ExitCode resume(PlaybookOptions given, RemainingHosts remaining, UndoOptions further)
            throws Failure, InterruptedException {
        requireKnown(further);
        UndoOptions choices =
                chain.getLast().run().plan().resumed().undoOptions().amendedBy(further);
        run.announce(text -> "resuming " + text.line(chain.getLast().run()));
        return execute(given, remaining, choices, true);
    }

    /** A version change, for example, needs steps that no reversal of files and restarts provides. */
    private void refuseIfPlaybookIsNeeded() throws Failure {
        // The ledgers of older versions do not carry the recipe from one run to the next.
        for (RunHistory.Entry entry : chain) {
            Optional<NextCommand> rollback = entry.run().rollbackCommand(run.secrets());
            if (rollback.isPresent()) {
                run.suggest(List.of(rollback.get()));
                throw Failure.of(Failure.Kind.REFUSED, entry.run().name() + " cannot be reverted with `rappel undo`")
                        .why("the cluster must be taken back by a playbook; nothing was touched");
            }
        }
    }

    /** @param resumes whether it continues the undo that the latest run has begun */
    private ExitCode execute(PlaybookOptions given, RemainingHosts remaining, UndoOptions choices, boolean resumes)
            throws Failure, InterruptedException {
        RunHistory.Entry latest = chain.getLast();
        RecordedRun recorded = latest.run();
        Ledger begun = recorded.plan().resumed();
        List<String> changed = resumes ? begun.undoing() : recorded.undoableHosts();
        SavedPlan complete = new SavedPlan(latest.journal(), recorded.plan());
        SavedPlan saved = complete.forUndo(remaining.inventories(), run.secrets());
        PlaybookOptions original = saved.options(given, run.secrets());
        PlaybookOptions options = remaining
                .limitAfter(
                        resumes
                                ? Optional.of(String.join(",", changed))
                                : RemainingHosts.limitOf(chain, original.limit()))
                .map(original::withLimit)
                .orElse(original);
        NextCommands commands = new NextCommands(saved.plan(), run.secrets());
        run.suggestIfUnreachable(lost -> remaining.retry(
                commands,
                resumes ? commands.resume(recorded.name()) : commands.undo(recorded.name()),
                arguments(choices),
                RemainingHosts.of(chain),
                lost));
        PlanRequest request =
                original.toRequest(saved.playbooks(), recorded.plan().request().become());
        List<UndoOptions.LaterChange> later = laterChanges();
        // Without one of its variables, a task could run with another value.
        AtomicBoolean runsAlways = new AtomicBoolean(choices.runsAlways()
                && (saved.plan()
                                .request()
                                .extra()
                                .equals(recorded.plan().request().extra())
                        || given.hasExtra()));
        // A lost host is named even if the run has not changed it, but not every other host that `-l` does not list.
        List<String> others =
                resumes ? begun.leftOut() : remaining.replacesLimit() ? List.of() : RemainingHosts.of(chain);
        List<String> leftOut = new ArrayList<>(
                Stream.concat(changed.stream(), others.stream()).distinct().toList());
        // An undo is a job of its own.
        Acceptances accepted = resumes ? recorded.acceptances() : Acceptances.NONE;
        PlanCreation.Continuation undo = PlanCreation.Continuation.of(recorded.plan(), accepted, (secrets, hosts) -> {
            List<String> selected =
                    changed.stream().filter(Set.copyOf(hosts)::contains).toList();
            if (selected.isEmpty()) {
                throw Failure.of(Failure.Kind.REFUSED, "none of the selected hosts has changes to undo")
                        .why("the run has changed " + String.join(", ", changed));
            }
            return recorded.ledger(secrets)
                    .leavingOut(leftOut)
                    .undoing(selected, new UndoOptions(choices.skip(), choices.overwrite(), later, runsAlways.get()));
        });
        PlanAndRun.Planning step = planning -> {
            LoadedPlaybooks loaded = planning.load(saved.playbooks(), options);
            if (remaining.isNoneLeft(changed, loaded, latest)) {
                run.endWithoutHosts(
                        latest,
                        recorded.ledger(run.secrets()).leavingOut(changed).undoing(changed, choices));
                return Optional.empty();
            }
            leftOut.removeAll(Set.copyOf(RemainingHosts.admitted(leftOut, loaded)));
            List<String> admitted = RemainingHosts.except(changed, leftOut);
            if (loaded.problems().hasErrors() || !Set.copyOf(loaded.hosts()).containsAll(admitted)) {
                runsAlways.set(false);
                loaded = standIn(recorded, admitted.isEmpty() ? changed : admitted, options.withoutTags());
            }
            if (!runsAlways.get()) {
                run.reviewWith(this::lostHooks);
            }
            return Optional.of(planning.plan(loaded, request));
        };
        return run.execute(
                request.become(), Optional.of(undo), step, Optional.of(latest), recorded::requireSameServices);
    }

    /** Returns the hazard for the hosts that had hooks, and that an undo without the playbook interrupts. */
    private Notices lostHooks(Plan undo) {
        PlayPlan reversal = undo.plays().getFirst();
        List<String> hosts = reversal.hosts().stream()
                .filter(host -> reversal.interruptsFrom(0, host))
                .filter(host -> chain.stream()
                        .flatMap(entry -> entry.run().plan().plays().stream())
                        .anyMatch(play -> play.runsHooksOn(host)))
                .toList();
        if (hosts.isEmpty()) {
            return Notices.NONE;
        }
        return Notices.of(ResumeHazards.UNDO_WITHOUT_HOOKS
                .of("the run had hooks, and this undo would run none of them: the playbook, a hook's file or an -e file"
                        + " cannot be read any more")
                .on(hosts));
    }

    private static List<String> arguments(UndoOptions choices) {
        return Stream.concat(
                        choices.skip().stream().flatMap(subject -> Stream.of("--skip", subject)),
                        choices.overwrite().stream().flatMap(subject -> Stream.of("--overwrite", subject)))
                .toList();
    }

    /** Returns a playbook for a run whose own has been deleted or broken: the ledger and the inventory suffice. */
    private static LoadedPlaybooks standIn(RecordedRun recorded, List<String> hosts, PlaybookOptions options)
            throws Failure, InterruptedException {
        // The tasks never run; they make the session connect to the delegates. A JSON string is also a YAML scalar.
        String play = Stream.concat(
                        Stream.of(""),
                        recorded.delegates(hosts).stream().map(host -> ", delegate_to: " + StringNode.valueOf(host)))
                .map(delegation -> "    - {debug: {msg: undo}" + delegation + "}\n")
                .collect(Collectors.joining(
                        "",
                        "- name: Undo\n  hosts: " + StringNode.valueOf(String.join(",", hosts)) + "\n  tasks:\n",
                        ""));
        return LoadedPlaybooks.of(new SourceText("undo", play), options);
    }
}
