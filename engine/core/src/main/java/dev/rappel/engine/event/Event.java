package dev.rappel.engine.event;

import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.SummaryTable;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** An event in a run. */
public sealed interface Event {
    Instant at();

    /** The outcome of a task on a host. */
    enum TaskEnd {
        /** The host was already in the desired state. */
        SAME,
        CHANGED,
        SKIPPED,
        FAILED
    }

    /**
     * @param journal its path; empty if the run keeps none
     * @param by the user, machine and process that started the run
     * @param process the process ID
     */
    record RunStarted(Instant at, String run, Plan plan, String journal, String by, long process, RunOrigin origin)
            implements Event {
        public RunStarted(Instant at, String run, Plan plan, String journal, String by, long process) {
            this(at, run, plan, journal, by, process, RunOrigin.UNKNOWN);
        }
    }

    record PlayStarted(Instant at, int play, String title, List<String> hosts, boolean rolls) implements Event {
        public PlayStarted {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * The order of the remaining hosts was recomputed.
     *
     * @param hosts the remaining hosts, the next one first
     * @param last those that match the strategy's {@code last}
     */
    record OrderDecided(Instant at, int play, Optional<String> part, List<String> hosts, List<String> last)
            implements Event {
        public OrderDecided {
            hosts = List.copyOf(hosts);
            last = List.copyOf(last);
        }
    }

    /** The user has confirmed or declined the next batch. */
    record BatchConfirmed(Instant at, int play, List<String> hosts, boolean yes) implements Event {
        public BatchConfirmed {
            hosts = List.copyOf(hosts);
        }
    }

    record BatchStarted(Instant at, int play, Optional<String> part, int number, List<String> hosts) implements Event {
        public BatchStarted {
            hosts = List.copyOf(hosts);
        }
    }

    /** All tasks of a batch have ended on its hosts, or one has failed. */
    record BatchEnded(Instant at, int play, int number, List<String> hosts, Duration took, boolean succeeded)
            implements Event {
        public BatchEnded {
            hosts = List.copyOf(hosts);
        }
    }

    /** All tasks of a play are done on a host. */
    record HostDone(Instant at, int play, String host) implements Event {}

    /** @param invocation the call, if it could be resolved; it is written only to the journal */
    record TaskStarted(Instant at, Place place, Optional<Invocation> invocation) implements Event {}

    /** A progress update, such as what a module is waiting for. */
    record Progress(Instant at, Place place, String text) implements Event {}

    /**
     * A line that a running command has printed. It is never journalled.
     *
     * @param line the line, with secrets masked
     * @param skipped how many lines of any host were dropped before this one, because the listener was too slow
     */
    record Output(Instant at, Place place, boolean stderr, String line, int skipped) implements Event {}

    /**
     * A message from the playbook's author, as returned by {@link
     * dev.rappel.engine.module.Module#message}.
     *
     * @param text the message, with secrets masked
     * @param verbosity the minimum verbosity at which it is shown; 0 to always show it
     */
    record Message(Instant at, Place place, String text, int verbosity) implements Event {}

    /**
     * A change is about to start.
     *
     * @param on the host to change, which is the delegate for a delegated task
     * @param user the user that the task runs as; empty for the login user
     * @param acts the acts to run, in order
     * @param undo how to roll the change back
     * @param sideEffects whether the acts may do more than they declare
     * @param checkpoint what the service guards have recorded for a rollback, by service
     */
    record ChangeStarted(
            Instant at,
            Place place,
            String on,
            String module,
            Optional<String> user,
            List<Act> acts,
            Undo undo,
            boolean sideEffects,
            Optional<Value.MapValue> checkpoint)
            implements Event {
        public ChangeStarted {
            acts = List.copyOf(acts);
        }

        /** Creates the event for a change without a checkpoint, which has side effects only if it is irreversible. */
        public ChangeStarted(
                Instant at, Place place, String on, String module, Optional<String> user, List<Act> acts, Undo undo) {
            this(at, place, on, module, user, acts, undo, undo instanceof Undo.Impossible, Optional.empty());
        }
    }

    record GuardAsked(Instant at, Place place, Act act, GuardVerdict verdict) implements Event {}

    /** The run goes on despite a hazard that its plan does not show, because the operator has accepted its kind. */
    record HazardAccepted(Instant at, Place place, Hazard hazard) implements Event {}

    /**
     * A guard's safeguard, such as a snapshot before a change of version, is no longer due for these members.
     *
     * @param done empty if the playbook had done it, or the run goes on without it
     */
    record SafeguardSettled(Instant at, Place place, String change, List<String> members, Optional<String> done)
            implements Event {}

    /**
     * @param number the zero-based index of the act in its change
     * @param remedy whether the act is a remedy that the guard required, rather than part of the
     *     change
     * @param exclusive whether the module's guard has allowed it on the condition that other hosts stay up
     * @param interruptions the members that it takes down
     */
    record ActStarted(
            Instant at,
            Place place,
            int number,
            Act act,
            boolean remedy,
            boolean exclusive,
            List<Interruption> interruptions)
            implements Event {
        public ActStarted {
            interruptions = List.copyOf(interruptions);
        }

        /** Creates the event for an act that takes no member down. */
        public ActStarted(Instant at, Place place, int number, Act act, boolean remedy) {
            this(at, place, number, act, remedy, false, List.of());
        }
    }

    /**
     * @param receipt present for the last act of a change that modifies the host
     * @param outcome what the act did, if its module has reported that
     */
    record ActEnded(
            Instant at,
            Place place,
            int number,
            Act act,
            boolean remedy,
            Duration took,
            Optional<Receipt> receipt,
            Optional<String> outcome)
            implements Event {
        /** Creates the event for an act that is not the last of its change. */
        public ActEnded(Instant at, Place place, int number, Act act, boolean remedy, Duration took) {
            this(at, place, number, act, remedy, took, Optional.empty(), Optional.empty());
        }
    }

    /**
     * The data that a resumed run needs to skip a finished change. It is written only to the journal.
     *
     * @param arguments the digest of the task's arguments, if it is known
     * @param done the results of the acts
     */
    record Receipt(Optional<String> arguments, Value.MapValue done) {}

    /** The host rejected a started act without running any of it. */
    record ActRefused(Instant at, Place place, int number) implements Event {}

    /**
     * A task has produced values for later tasks.
     *
     * @param result the value for {@code register}
     * @param facts the published facts and set variables, by name
     */
    record ResultKnown(Instant at, Place place, Value.MapValue result, Value.MapValue facts) implements Event {}

    /**
     * @param note the false condition of a skipped task, the summary of a failure, or else what the task has verified
     */
    record TaskEnded(Instant at, Place place, TaskEnd end, String note, Duration took) implements Event {}

    /**
     * A task has failed on a host. A rescue or a rollback follows.
     *
     * @param rescuable whether a {@code rescue} may handle the failure
     */
    record TaskFailed(Instant at, Place place, Failure failure, boolean rescuable) implements Event {
        public TaskFailed(Instant at, Place place, Failure failure) {
            this(at, place, failure, false);
        }
    }

    /** An event that only the ledger needs. Views ignore it. */
    sealed interface Bookkeeping extends Event {}

    /**
     * An attempt to change a host has failed.
     *
     * @param lost whether the host is unreachable, so that the outcome is unknown
     */
    record ChangeFailed(Instant at, long entry, boolean lost) implements Bookkeeping {}

    /** A command was killed, or a request has timed out, so it may have taken effect although it fails. */
    record CommandCutOff(Instant at, long entry) implements Bookkeeping {}

    /**
     * A service has or may have overwritten a change before loading it, so a resumed run repeats it.
     *
     * @param suspected whether a later task may have done that on purpose; see {@link Entry.Mark#SUSPECT}
     */
    record ChangeOverwritten(Instant at, long entry, boolean suspected) implements Bookkeeping {
        public ChangeOverwritten(Instant at, long entry) {
            this(at, entry, false);
        }
    }

    /**
     * These services were seen to run with a change, and must stay up.
     *
     * @param restored whether they were seen after its rollback
     */
    record ServicesSeen(Instant at, long entry, List<ServiceInstance> services, boolean restored)
            implements Bookkeeping {}

    /** The states of subjects were observed, for a later rollback. */
    record StatesRecorded(Instant at, HostRecord observed) implements Bookkeeping {}

    /** The blocks whose {@code always} a host has yet to finish have changed. */
    record BlocksDue(Instant at, String host, int play, List<BatchFailure.OpenBlock> blocks) implements Bookkeeping {}

    /**
     * The operator has set the pace of the run.
     *
     * @param leave how many of the planned turns are to remain at the pause
     */
    record PaceSet(Instant at, boolean confirm, Optional<Duration> soak, OptionalInt leave) implements Bookkeeping {}

    /** A host has reached a stage of its hooks. */
    record HooksProgressed(Instant at, String host, int play, OpenHooks.Stage stage) implements Bookkeeping {}

    /** A lookup that may have effects has returned. The result is opaque, and sealed in the journal. */
    record LookupRan(Instant at, Place place, String result) implements Bookkeeping {}

    /** A rollback has restarted the services of a host, and its members serve again. Its checks follow. */
    record ServicesRestored(Instant at, String host) implements Bookkeeping {}

    /** A guard has seen an interrupted member serve again. */
    record MemberReturned(Instant at, Place place, Interruption.Member member) implements Bookkeeping {}

    /**
     * A batch has stopped at a failure that nothing rescues.
     *
     * @param rollsBack false if the operator has asked to leave everything as it is
     */
    record BatchFailed(Instant at, BatchFailure failure, boolean rollsBack) implements Bookkeeping {}

    /** The rollback of these ledger entries has finished a phase. */
    record UndoProgressed(Instant at, List<Long> entries, Entry.State reached) implements Bookkeeping {
        public UndoProgressed {
            entries = List.copyOf(entries);
        }
    }

    record UndoStarted(Instant at, String host, int acts) implements Event {}

    /** @param entry the ledger entry that the step reverts, if it is known */
    record UndoStepStarted(Instant at, Place place, Step step, OptionalLong entry) implements Event {
        public UndoStepStarted(Instant at, Place place, Step step) {
            this(at, place, step, OptionalLong.empty());
        }
    }

    /**
     * @param stuck why the rollback failed; empty if the host was restored
     * @param left the failed irreversible tasks, whose partial effects are unknown
     * @param partly whether some changes were kept on purpose
     * @param pointOfNoReturn whether changes were kept because an irreversible act relies on them
     * @param kept the subjects that were left as they are
     * @param restVerified whether it is stuck only for changes that stay, and the others were reverted and verified
     * @param revertedAboveKept the entries that were reverted although their subject is kept, as when the second edit
     *     of a new file is reverted and the file stays
     */
    record UndoEnded(
            Instant at,
            String host,
            Optional<Failure> stuck,
            List<String> left,
            boolean partly,
            boolean pointOfNoReturn,
            List<String> kept,
            Duration took,
            boolean restVerified,
            List<Long> revertedAboveKept)
            implements Event {
        public UndoEnded {
            left = List.copyOf(left);
            kept = List.copyOf(kept);
            revertedAboveKept = List.copyOf(revertedAboveKept);
        }

        public UndoEnded(
                Instant at, String host, Optional<Failure> stuck, List<String> left, boolean partly, Duration took) {
            this(at, host, stuck, left, partly, false, List.of(), took, false, List.of());
        }
    }

    /**
     * The instructions for rolling back the run have changed. {@code rollback} is empty if no rollback is available.
     */
    record RollbackChanged(Instant at, Optional<RollbackRecipe> rollback) implements Event {}

    record SoakStarted(Instant at, int play, Duration time) implements Event {}

    /**
     * Processes left by earlier runs were killed on a host before it was changed.
     *
     * @param ended the killed processes, such as {@code sleep (process 812)}
     */
    record LeftoversStopped(Instant at, String host, List<String> ended) implements Event {
        public LeftoversStopped {
            ended = List.copyOf(ended);
        }
    }

    /**
     * Another run has locked hosts that this run only reads.
     *
     * @param holder the user, machine, name and process of that run
     */
    record OtherRunSeen(Instant at, List<String> hosts, String holder) implements Event {
        public OtherRunSeen {
            hosts = List.copyOf(hosts);
        }
    }

    /** A stop was requested: acts in progress finish, and nothing new starts. */
    record StopRequested(Instant at) implements Event {}

    /** A host is unreachable and is dropped from the run. */
    record HostLost(Instant at, String host, Failure failure) implements Event {}

    /**
     * The current metrics of a background task, as returned by {@code sample}.
     *
     * @param totals present if they have changed
     */
    record Sampled(Instant at, String name, Value.MapValue figures, Optional<BackgroundTask.Totals> totals)
            implements Event {
        public Sampled(Instant at, String name, Value.MapValue figures) {
            this(at, name, figures, Optional.empty());
        }
    }

    /** A background task has ended; {@code saw} holds its final measurements. */
    record BackgroundEnded(
            Instant at, String name, Value.MapValue saw, List<String> summary, Optional<SummaryTable> table)
            implements Event {
        public BackgroundEnded {
            summary = List.copyOf(summary);
        }

        /** Creates the event for a task whose summary is not a table. */
        public BackgroundEnded(Instant at, String name, Value.MapValue saw, List<String> summary) {
            this(at, name, saw, summary, Optional.empty());
        }
    }

    /** A journal write failed; only the final events of the run are still recorded. */
    record JournalBroken(Instant at, String why) implements Event {}

    /**
     * The run has ended.
     *
     * @param hosts every host of the plan, in plan order
     * @param failure why the run did not complete; its kind determines the exit code
     * @param next the commands that the operator can run after a failure
     */
    record RunEnded(
            Instant at,
            String run,
            List<HostSummary> hosts,
            Optional<Failure> failure,
            List<NextCommand> next,
            Duration took,
            EndState state)
            implements Event {
        public RunEnded {
            hosts = List.copyOf(hosts);
            next = List.copyOf(next);
        }

        public RunEnded(
                Instant at,
                String run,
                List<HostSummary> hosts,
                Optional<Failure> failure,
                List<NextCommand> next,
                Duration took) {
            this(at, run, hosts, failure, next, took, EndState.NONE);
        }

        /** Whether nothing has failed, and the run has nevertheless done less than it was asked to. */
        public boolean isIncomplete() {
            return !state.omitted().isEmpty();
        }

        /** Whether a host needs attention. After a stop request, the kind of the failure does not say so. */
        public boolean needsAttention() {
            return hosts.stream().anyMatch(host -> host.standing() == HostStatus.STUCK);
        }
    }

    /** The result of a host. */
    record HostSummary(String host, HostStatus standing, int changed, int same, int skipped) {}

    /** The state of a host at the end of a run. */
    enum HostStatus {
        DONE,
        UNTOUCHED,
        /**
         * The run ended while this host was being changed, leaving it in neither its original nor its desired state.
         */
        PARTLY,
        PUT_BACK,
        /** It was rolled back, except for changes that the run has listed. */
        PARTLY_PUT_BACK,
        STUCK,
        UNREACHABLE,
        /** The run has continued or undone an earlier one without this host. */
        LEFT_OUT;

        public boolean isRolledBack() {
            return this == PUT_BACK || this == PARTLY_PUT_BACK;
        }
    }
}
