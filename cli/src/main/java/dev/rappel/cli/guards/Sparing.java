package dev.rappel.cli.guards;

import dev.rappel.engine.module.GuardVerdict;

/** Whether a plan could interrupt a member now. */
enum Sparing {
    YES,
    AFTER_HANDOVER,
    NO;

    static Sparing of(GuardVerdict verdict) {
        return switch (verdict) {
            case GuardVerdict.Allowed _ -> YES;
            case GuardVerdict.Denied denied -> denied.remedy().isPresent() ? AFTER_HANDOVER : NO;
        };
    }
}
