package dev.rappel.engine.run;

import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.StopCause;
import java.util.Optional;

/**
 * The work that goes on after a stop request, so that no member is left down.
 *
 * <ol>
 *   <li>The rollback that a stop causes is finished, with its checks.
 *   <li>After a hang-up, so is a host whose member or unit is down, and one that is handling a failure.
 *   <li>A hang-up waits altogether while a start is ahead that its host cannot reach alone: one in a later play, or the
 *       end of an outage.
 * </ol>
 */
record StopExemptions(LedgerFold ledger, PendingStarts starts) implements RunControl.Exemptions {
    @Override
    public boolean include(StopCause cause, Optional<String> host) {
        return switch (cause) {
            case OPERATOR -> host.filter(ledger::isRollingBackForStop).isPresent();
            case HANG_UP -> host.filter(this::mustFinish).isPresent() || starts.needWholeRun();
        };
    }

    private boolean mustFinish(String host) {
        return ledger.isHandlingFailure(host) || starts.isPendingInPlay(host);
    }
}
