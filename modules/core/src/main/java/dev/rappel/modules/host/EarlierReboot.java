package dev.rappel.modules.host;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A reboot that an interrupted run was about to request. It is recognized by the boot ID in the journal. */
public final class EarlierReboot {
    /** Takes the place of a reboot that has begun. It interrupts nothing, and has no steps. */
    public static final Act FINISH =
            Act.quiet(Act.Kind.CHANGE, "host", "the interrupted run has begun the reboot; wait for it and check it");

    private static final String BOOT_ID = "boot_id";
    private static final String SCHEDULE = "schedule";
    private static final String RUNNING = "running";
    private static final String FAILED = "failed";

    private final BootState before;

    private EarlierReboot(BootState before) {
        this.before = before;
    }

    /** Returns how to record the current boot before an act, if that may reboot the host. */
    public static ObservationMethod<Optional<ResumePoint>> resumePoint(Act act, Duration timeout) {
        if (!act.reboots()) {
            return new ObservationMethod.Known<>(Optional.empty());
        }
        return new ObservationMethod.Direct<>(host -> {
            try {
                return Optional.of(resumePoint(RebootModule.readBootState(host, false), timeout));
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                return Optional.empty(); // An act that needs the boot state reports it.
            }
        });
    }

    private static ResumePoint resumePoint(BootState state, Duration timeout) {
        return new ResumePoint(
                Map.of(
                        BOOT_ID, state.id(),
                        SCHEDULE, state.shutdown().schedule(),
                        RUNNING, names(state, unit -> unit.runs() && unit.enabled()),
                        FAILED, names(state, unit -> unit.active().equals("failed"))),
                timeout);
    }

    private static String names(BootState state, Predicate<BootState.Unit> selected) {
        return state.units().entrySet().stream()
                .filter(unit -> selected.test(unit.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
    }

    /** Returns empty unless the call continues one that was cut off. */
    public static Optional<EarlierReboot> of(ModuleCall<?> call) {
        return call.resumedText(BOOT_ID)
                .map(id -> new EarlierReboot(BootState.recorded(
                        id, call.resumedText(SCHEDULE).orElse(""), names(call, RUNNING), names(call, FAILED))));
    }

    private static List<String> names(ModuleCall<?> call, String field) {
        return call.resumedText(field).stream()
                .flatMap(names -> Arrays.stream(names.split(" ")))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Whether the host has booted since, or is about to. */
    boolean hasBegun(BootState now) {
        return !now.id().equals(before.id()) || now.shutdown().isRequestedSince(before.shutdown());
    }

    /** Returns an observation that gives {@code begun} if the call has begun a reboot, and has not seen it end. */
    public static <S> ObservationMethod<S> observe(ModuleCall<?> call, S begun, ObservationMethod<S> otherwise) {
        Optional<EarlierReboot> earlier = of(call).filter(_ -> call.done().isEmpty());
        if (earlier.isEmpty()) {
            return otherwise;
        }
        return new ObservationMethod.Direct<>(host -> earlier.get().hasBegun(RebootModule.readBootState(host, false))
                ? begun
                : switch (otherwise) {
                    case ObservationMethod.Known<S>(S state) -> state;
                    case ObservationMethod.Direct<S>(var observer) -> observer.at(host);
                    case ObservationMethod.Scripted<S> scripted -> scripted.at(host);
                });
    }

    BootState before() {
        return before;
    }

    /** Waits until the host has booted, and what ran before is running again. */
    public void await(HostAccess host, Duration timeout) throws Failure, InterruptedException {
        new RebootWatch(host, before, timeout, "deadline").awaitBoot();
    }

    /** Whether an act is {@link #FINISH}, perhaps with more effects. */
    public static boolean isFinishedBy(Act act) {
        return act.kind() == FINISH.kind() && act.steps().isEmpty();
    }
}
