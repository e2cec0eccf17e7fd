package dev.rappel.engine.event;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One thing that happened in a run. */
public sealed interface Event {
    Instant at();

    /**
     * A turn of a task on a host.
     *
     * @param play the play's number, from 0
     * @param task the task's number in its play, from 0
     * @param turn the number of the loop's element, from 0; 0 without a loop
     * @param host the host that it is done for
     * @param title the task's name there
     */
    record TaskPlace(int play, int task, int turn, String host, String title) {}

    /** The end of a task on a host. */
    enum TaskEnd {
        /** Already as wanted. */
        SAME,
        CHANGED,
        SKIPPED,
        FAILED
    }

    /**
     * @param by who runs it, where, and in which process
     * @param process the number of that process
     */
    record RunStarted(Instant at, String run, Plan plan, String journal, String by, long process)
            implements Event {}

    record PlayStarted(Instant at, int play, String title, List<String> hosts, boolean rolls)
            implements Event {
        public PlayStarted {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * The order was decided, anew.
     *
     * @param hosts those that have not been worked on, the next one first
     * @param last those of them that go last by the strategy's expression
     */
    record OrderDecided(
            Instant at, int play, Optional<String> part, List<String> hosts, List<String> last)
            implements Event {
        public OrderDecided {
            hosts = List.copyOf(hosts);
            last = List.copyOf(last);
        }
    }

    /** A person has said whether the next batch may begin. */
    record BatchConfirmed(Instant at, int play, List<String> hosts, boolean yes) implements Event {
        public BatchConfirmed {
            hosts = List.copyOf(hosts);
        }
    }

    record BatchStarted(Instant at, int play, Optional<String> part, int number, List<String> hosts)
            implements Event {
        public BatchStarted {
            hosts = List.copyOf(hosts);
        }
    }

    /** All tasks of a batch have ended on its hosts, or one has failed. */
    record BatchEnded(
            Instant at, int play, int number, List<String> hosts, Duration took, boolean well)
            implements Event {
        public BatchEnded {
            hosts = List.copyOf(hosts);
        }
    }

    /** All tasks of a play are done on a host. */
    record HostDone(Instant at, int play, String host) implements Event {}

    record TaskStarted(Instant at, TaskPlace place) implements Event {}

    /** A module says what is going on, such as what is waited for. */
    record Progress(Instant at, TaskPlace place, String text) implements Event {}

    /**
     * A message of the playbook's author, as {@link dev.rappel.engine.module.Module#message} gives
     * it.
     *
     * @param text with secrets masked
     * @param verbosity shown only to those who asked for that much detail; 0 for everyone
     */
    record Message(Instant at, TaskPlace place, String text, int verbosity) implements Event {}

    /**
     * A change is about to begin.
     *
     * @param on the host that is changed, which is another one where the task is delegated
     * @param user the user that the task runs as there; empty for the one that logs in
     * @param acts all that are to be done, in their order
     * @param undo its way back
     */
    record ChangeStarted(
            Instant at,
            TaskPlace place,
            String on,
            String module,
            Optional<String> user,
            List<Act> acts,
            Undo undo)
            implements Event {
        public ChangeStarted {
            acts = List.copyOf(acts);
        }
    }

    record GuardAsked(Instant at, TaskPlace place, Act act, GuardVerdict verdict)
            implements Event {}

    /**
     * @param number the act's place in its change, from 0
     * @param remedy whether it is none of the change's own, but what the guard asked for before it
     */
    record ActStarted(Instant at, TaskPlace place, int number, Act act, boolean remedy)
            implements Event {}

    /**
     * @param receipt present for the last act of a change that modifies the host
     */
    record ActEnded(
            Instant at,
            TaskPlace place,
            int number,
            Act act,
            boolean remedy,
            Duration took,
            Optional<Receipt> receipt)
            implements Event {
        /** The end of an act that does not complete a change. */
        public ActEnded(
                Instant at, TaskPlace place, int number, Act act, boolean remedy, Duration took) {
            this(at, place, number, act, remedy, took, Optional.empty());
        }
    }

    /**
     * What a resumed run needs to skip a finished change. Only the journal has it.
     *
     * @param arguments the digest of the task's arguments
     * @param done what the acts returned
     */
    record Receipt(String arguments, Value.Fields done) {}

    /** The host refused an act that was started, and did nothing of it. */
    record ActRefused(Instant at, TaskPlace place, int number) implements Event {}

    /**
     * The values that a task leaves to later ones.
     *
     * @param result for {@code register}
     * @param facts published facts and set variables, by name
     */
    record ResultKnown(Instant at, TaskPlace place, Value.Fields result, Value.Fields facts)
            implements Event {}

    record TaskEnded(Instant at, TaskPlace place, TaskEnd end, String note, Duration took)
            implements Event {}

    /** A task failed on a host; what was begun there is rolled back next. */
    record TaskFailed(Instant at, TaskPlace place, Failure failure) implements Event {}

    record UndoStarted(Instant at, String host, int acts) implements Event {}

    record UndoStepStarted(Instant at, TaskPlace place, Step step) implements Event {}

    /**
     * @param stuck why the host could not be rolled back; empty when it is as it was
     * @param left tasks that failed by themselves, and nobody knows what they did until then
     * @param partly whether earlier changes stay, because they would need another interruption
     */
    record UndoEnded(
            Instant at,
            String host,
            Optional<Failure> stuck,
            List<String> left,
            boolean partly,
            Duration took)
            implements Event {
        public UndoEnded {
            left = List.copyOf(left);
        }
    }

    /** From here on the run is undone by this rollback; empty if none is known any more. */
    record RollbackChanged(Instant at, Optional<RollbackRecipe> rollback) implements Event {}

    record SoakStarted(Instant at, int play, Duration time) implements Event {}

    /**
     * Before anything was done on a host, processes of earlier runs were stopped there.
     *
     * @param ended what that was, such as {@code sleep (process 812)}
     */
    record LeftoversStopped(Instant at, String host, List<String> ended) implements Event {
        public LeftoversStopped {
            ended = List.copyOf(ended);
        }
    }

    /** Somebody wishes the run to stop: what is being done is finished, nothing new is begun. */
    record StopRequested(Instant at) implements Event {}

    /** A host is unreachable and takes no further part. */
    record HostLost(Instant at, String host, Failure failure) implements Event {}

    /** The present figures of a background task, as {@code sample} gives them. */
    record Sampled(Instant at, String name, Value.Fields figures) implements Event {}

    /** The end of a background task, with what it saw. */
    record BackgroundEnded(Instant at, String name, Value.Fields saw, List<String> summary)
            implements Event {
        public BackgroundEnded {
            summary = List.copyOf(summary);
        }
    }

    /** The journal could not be written any more; only the end of the run follows in it. */
    record JournalBroken(Instant at, String why) implements Event {}

    /**
     * The end.
     *
     * @param hosts every host of the plan, in its order
     * @param failure why the run did not reach its end; its kind gives the exit code
     * @param next what the operator can run after a failure
     */
    record RunEnded(
            Instant at,
            String run,
            List<HostSummary> hosts,
            Optional<Failure> failure,
            List<NextCommand> next,
            Duration took)
            implements Event {
        public RunEnded {
            hosts = List.copyOf(hosts);
            next = List.copyOf(next);
        }
    }

    /** The result of a host. */
    record HostSummary(String host, HostStatus standing, int changed, int same, int skipped) {}

    /** The state of a host at the end of a run. */
    enum HostStatus {
        DONE,
        UNTOUCHED,
        /** Work on it had begun when the run ended; it is neither as before nor as wanted. */
        PARTLY,
        PUT_BACK,
        STUCK,
        UNREACHABLE
    }
}
