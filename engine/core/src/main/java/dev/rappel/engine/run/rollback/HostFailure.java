package dev.rappel.engine.run.rollback;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failure of a run on one host.
 *
 * @param stuck the rollback error, or empty if no rollback failed
 * @param putBack whether the host had changes and all of them were rolled back
 */
public record HostFailure(String host, Failure failure, Optional<Failure> stuck, boolean putBack) {
    public HostFailure(String host, Failure failure) {
        this(host, failure, Optional.empty(), false);
    }

    public static List<HostFailure> of(Map<String, Failure> byHost) {
        return byHost.entrySet().stream()
                .map(failed -> new HostFailure(failed.getKey(), failed.getValue()))
                .toList();
    }

    /**
     * Combines host failures into the run's failure, whose kind is that of the worst outcome.
     *
     * @param changed whether the run changed any host
     */
    public static Failure combine(List<HostFailure> all, boolean changed) {
        Optional<HostFailure> stuck =
                all.stream().filter(w -> w.stuck().isPresent()).findFirst();
        if (stuck.isPresent()) {
            return stuck(stuck.get()).evidence(others(stuck.get(), all));
        }
        HostFailure first =
                all.stream().filter(HostFailure::isUnreachable).findFirst().orElseGet(() -> primaryFailure(all));
        Failure failure = first.failure();
        Failure named = Failure.of(kind(first, changed), describeHosts(first, all) + ": " + failure.what())
                .reason(failure.reason())
                .why(failure.why())
                .help(help(first, all))
                .evidence(others(first, all));
        return failure.getCause() == null ? named : named.cause(failure.getCause());
    }

    /**
     * Returns the first failure's help, followed by the unlock command of every other locked host.
     */
    private static String help(HostFailure first, List<HostFailure> all) {
        List<String> lines = new ArrayList<>(first.failure().help().lines().toList());
        if (first.failure().kind() == Failure.Kind.LOCKED) {
            all.stream()
                    .filter(w -> !w.host().equals(first.host()) && w.failure().kind() == Failure.Kind.LOCKED)
                    .flatMap(w -> w.failure().help().lines().skip(1))
                    .forEach(lines::add);
        }
        return String.join("\n", lines);
    }

    private static HostFailure primaryFailure(List<HostFailure> all) {
        List<HostFailure> rolledBack = all.stream().filter(HostFailure::putBack).toList();
        List<HostFailure> candidates = rolledBack.isEmpty() ? all : rolledBack;
        // A guard's denial may be only a consequence of another host's failure.
        return candidates.stream()
                .filter(w -> w.failure().kind() != Failure.Kind.REFUSED)
                .findFirst()
                .orElse(candidates.getFirst());
    }

    /** Names the host and the number of others with the same failure. */
    private static String describeHosts(HostFailure first, List<HostFailure> all) {
        long omitted = all.stream()
                        .filter(w -> w.failure().what().equals(first.failure().what()))
                        .count()
                - 1;
        return first.host() + (omitted == 0 ? "" : " and " + omitted + (omitted == 1 ? " other" : " others"));
    }

    /** Returns this failure with its deeper cause in place of what the task has reported. */
    public HostFailure dueTo(Failure cause) {
        return new HostFailure(host, cause, stuck, putBack);
    }

    private boolean isUnreachable() {
        return !putBack && failure.kind() == Failure.Kind.UNREACHABLE;
    }

    /** Adds help that lists the changes to check once the unreachable host is back. */
    HostFailure withPendingChanges(List<Entry> changes) {
        return new HostFailure(host, failure.help(withPendingChanges(failure.help(), changes)), stuck, putBack);
    }

    /**
     * Returns this failure with a failed rollback.
     *
     * @param changes the changes that should have been rolled back
     */
    HostFailure stuck(Failure why, List<Entry> changes) {
        boolean lost = why.kind() == Failure.Kind.UNREACHABLE;
        return new HostFailure(
                host, failure, Optional.of(lost ? why.help(withPendingChanges(why.help(), changes)) : why), false);
    }

    /**
     * Returns this failure after a verified rollback, which has seen the members serve again.
     *
     * @param changes the host's changes at the time of the failure
     */
    HostFailure rolledBack(List<Entry> changes) {
        String services = changes.stream()
                .flatMap(change -> change.interruptions().stream())
                .filter(interruption -> interruption.down() && interruption.ranBefore() && !interruption.undeclared())
                .map(interruption -> interruption.member().service())
                .distinct()
                .collect(Collectors.joining(" and "));
        Failure now = services.isEmpty()
                ? failure
                : failure.what(failure.what() + "; the rollback left " + services + " serving");
        return new HostFailure(host, now, stuck, true);
    }

    /**
     * Marks this failure as rolled back because other hosts of its batch were, even if this host
     * had no changes.
     */
    public HostFailure withBatchRolledBack() {
        return isUnreachable() || stuck.isPresent() ? this : new HostFailure(host, failure, stuck, true);
    }

    /** Returns this failure with that of an {@code always} task, whose cleanup a person must now finish. */
    public HostFailure withFailedAlways(Failure always) {
        Failure unfinished = Failure.of(Failure.Kind.STUCK, "an `always` task failed")
                .reason(Cleanup.FAILED)
                .why(always.getMessage())
                .help("finish the `always` tasks on " + host + " manually");
        return new HostFailure(
                host,
                failure,
                Optional.of(stuck.map(first -> Rollback.merge(List.of(first, unfinished)))
                        .orElse(unfinished)),
                false);
    }

    private enum Cleanup implements Failure.Reason {
        FAILED
    }

    private String withPendingChanges(String first, List<Entry> changes) {
        StringBuilder help = new StringBuilder(first);
        help.append(help.isEmpty() ? "" : "\n")
                .append("once ")
                .append(host)
                .append(" is reachable again, check these changes, which were started there and not rolled back:");
        changes.forEach(b -> help.append("\n  ").append(b.line()));
        return help.toString();
    }

    /** Appends a hint that resuming will continue with the rolled-back host. */
    public static String withRerunAdvice(String help) {
        return (help.isEmpty() ? "" : help + (help.contains("\n") ? "\n" : "; "))
                + "after fixing the cause, resume the run to continue with this host";
    }

    private static Failure.Kind kind(HostFailure first, boolean changed) {
        if (first.putBack()) {
            return Failure.Kind.PUT_BACK;
        }
        if (first.isUnreachable()) {
            return Failure.Kind.UNREACHABLE;
        }
        return changed ? Failure.Kind.FAILED : first.failure().kind();
    }

    private static Failure stuck(HostFailure failed) {
        Failure why = failed.stuck().orElse(failed.failure());
        return Failure.of(
                        Failure.Kind.STUCK,
                        failed.host() + ": " + failed.failure().what()
                                + switch (why.reason()) {
                                    case HostRollback.Withheld.IRREVERSIBLE -> "; some changes stay";
                                    case HostRollback.Withheld _ -> ", and it was not rolled back";
                                    case Cleanup _ -> "";
                                    default -> ", and it could not be rolled back";
                                })
                .why(
                        failed.failure().why().isEmpty()
                                ? why.getMessage()
                                : failed.failure().why() + "; then: " + why.getMessage())
                .help(
                        why.help().isEmpty()
                                ? manualCheckHelp(failed)
                                : why.is(HostRollback.Withheld.IRREVERSIBLE)
                                        ? (failed.failure().help() + "\n" + why.help()).strip()
                                        : why.help());
    }

    /** Advises a manual check of the host, followed by the original failure's help. */
    private static String manualCheckHelp(HostFailure failed) {
        String help = failed.failure().help();
        return "check " + failed.host() + " manually" + (help.isEmpty() ? "" : "; " + help);
    }

    /** Returns the first failure's evidence, followed by the failures of the other hosts. */
    private static List<String> others(HostFailure first, List<HostFailure> all) {
        return Stream.concat(
                        Stream.concat(
                                first.failure().evidence().stream(),
                                first.stuck().stream().flatMap(s -> s.evidence().stream())),
                        all.stream()
                                .filter(w -> !w.host().equals(first.host()))
                                .map(w -> w.host() + ": " + w.failure().getMessage()))
                .toList();
    }
}
