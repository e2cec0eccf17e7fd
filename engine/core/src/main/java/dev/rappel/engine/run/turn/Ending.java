package dev.rappel.engine.run.turn;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How a turn, a play or the work in them has ended. Only a stop request is thrown. */
public sealed interface Ending {
    Ending NEXT = new Next();

    /** The run goes on. */
    record Next() implements Ending {
        @Override
        public boolean goesOn() {
            return true;
        }
    }

    /** @param task the one at which the hosts have failed; {@link Place#REMOVED} if it is no task's failure */
    record Failed(int task, List<HostFailure> hosts) implements Ending {
        @Override
        public boolean goesOn() {
            return false;
        }

        public Map<String, Failure> byHost() {
            Map<String, Failure> failures = new LinkedHashMap<>();
            hosts.forEach(failed -> failures.put(failed.host(), failed.failure()));
            return failures;
        }
    }

    /** The run ends as it is, with nothing to roll back: at a pause, a declined question, or an undo that cannot go on. */
    record Halted(Failure why) implements Ending {
        @Override
        public boolean goesOn() {
            return false;
        }
    }

    static Ending of(List<HostFailure> failures) {
        return failures.isEmpty() ? NEXT : new Failed(Place.REMOVED, failures);
    }

    static Ending at(int task, Map<String, Failure> failures) {
        return failures.isEmpty() ? NEXT : new Failed(task, HostFailure.of(failures));
    }

    boolean goesOn();
}
