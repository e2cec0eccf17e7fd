package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The work of a run as plain data that can be shown, saved, approved and compared.
 *
 * @param id a short identifier, such as {@code 7K3}
 * @param made when the hosts were observed
 * @param request the command-line request, sufficient to read the same files again
 * @param files every local file that the plan has read or that its run may read, sorted by absolute path
 * @param plays the plays in execution order
 * @param identities the service instances that the plan is bound to
 * @param resumed the ledger that a run of this plan starts from
 * @param unrecorded what a migrated plan lacks; only the comparison with a new plan reads it
 * @param pluginGuards the services that plug-ins guarded; running, resuming and undoing the plan require those guards
 * @param ansibleCore the version of ansible-core, if the plan needs it
 */
public record Plan(
        String id,
        Instant made,
        PlanRequest request,
        List<FileHash> files,
        List<PlayPlan> plays,
        List<HostIdentity> identities,
        Ledger resumed,
        Set<Unrecorded> unrecorded,
        List<String> pluginGuards,
        Optional<String> ansibleCore,
        PlanBinding binding,
        ClientImpact clientImpact) {
    public Plan {
        files = List.copyOf(files);
        // Done here, so that no way to create a plan can leave out the operator's acceptances.
        plays = plays.stream()
                .map(play -> play.withNotices(play.notices().mapHazards(request.accepted()::applyTo)))
                .toList();
        identities = List.copyOf(identities);
        pluginGuards = List.copyOf(pluginGuards);
        unrecorded = Set.copyOf(unrecorded);
    }

    /** Creates a plan that has no service identities and does not resume a run. */
    public Plan(String id, Instant made, PlanRequest request, List<FileHash> files, List<PlayPlan> plays) {
        this(id, made, request, files, plays, List.of(), Ledger.EMPTY);
    }

    /** Creates a plan that needs neither a plug-in's guard nor ansible-core. */
    public Plan(
            String id,
            Instant made,
            PlanRequest request,
            List<FileHash> files,
            List<PlayPlan> plays,
            List<HostIdentity> identities,
            Ledger resumed) {
        this(
                id,
                made,
                request,
                files,
                plays,
                identities,
                resumed,
                Set.of(),
                List.of(),
                Optional.empty(),
                PlanBinding.NONE,
                ClientImpact.UNKNOWN);
    }

    /** Summarizes what the plan is for in one line. */
    public String line() {
        return (resumed.undoing().isEmpty() ? "" : "undo of ") + request.line();
    }

    public Plan with(PlanRequest other) {
        return new Plan(
                id,
                made,
                other,
                files,
                plays,
                identities,
                resumed,
                unrecorded,
                pluginGuards,
                ansibleCore,
                binding,
                clientImpact);
    }

    public Plan with(List<PlayPlan> others, ClientImpact impact) {
        return new Plan(
                id,
                made,
                request,
                files,
                others,
                identities,
                resumed,
                unrecorded,
                pluginGuards,
                ansibleCore,
                binding,
                impact);
    }

    /** What a stored plan does not say, so that a new one cannot be compared with it in that. */
    public enum Unrecorded {
        /** The identities of services, and all of an act but its kind, subject and diff. */
        ACT_DETAILS,
        /** The files that are not {@linkplain Plan#directFiles direct}. */
        INDIRECT_FILES
    }

    public Plan resuming(Ledger ledger) {
        return new Plan(
                id,
                made,
                request,
                files,
                plays,
                identities,
                ledger,
                unrecorded,
                pluginGuards,
                ansibleCore,
                binding,
                clientImpact);
    }

    /**
     * A local file used by the plan. A directory has a path that ends with a slash, and the hash of its listing.
     *
     * @param sha256 not stored for a file of secrets, and therefore empty in a plan that has been read
     * @param guard whether it is a guard file, without which even a part of the plan is not approved
     * @param secret present for a file of secrets
     */
    public record FileHash(String path, String sha256, boolean guard, Use use, Optional<SecretDigest> secret) {
        public FileHash(String path, String sha256, boolean guard) {
            this(path, sha256, guard, Use.DIRECT, Optional.empty());
        }

        public FileHash(String path, String sha256) {
            this(path, sha256, false);
        }

        /** Why a plan has a file. */
        public enum Use {
            /** It defines a task, a host or a variable, or a planned act has its content. */
            DIRECT,
            /** It has been read for anything else, or the run may read it. */
            INDIRECT,
            /** As {@link #INDIRECT}, after a command on the control machine that may generate it. */
            AFTER_COMMAND
        }
    }

    /**
     * Identifies the content of a file without allowing its secrets to be guessed.
     *
     * @param key identifies the key of the digest
     * @param lines the numbers of the lines that hold secrets
     * @param rest the SHA-256 of the other lines, for a machine with another key; empty if the whole file is secret
     */
    public record SecretDigest(String key, String digest, List<Integer> lines, Optional<String> rest) {
        public SecretDigest {
            lines = List.copyOf(lines);
        }
    }

    /** Returns the paths of the files that define the run, which include the playbooks and inventories. */
    public List<String> directFiles() {
        return files.stream()
                .filter(file -> file.use() == FileHash.Use.DIRECT)
                .map(FileHash::path)
                .toList();
    }

    /** Returns the outcomes of all tasks on all hosts, in order. */
    public Stream<PlannedOutcome> outcomes() {
        return tasks().flatMap(TaskPlan::outcomes);
    }

    /** Whether a run is known to change anything. */
    public boolean changes() {
        return outcomes().anyMatch(PlannedOutcome::changes);
    }

    /** Whether a run has changes or outcomes that are known later. Tasks that run only on failure do not count. */
    public boolean hasPendingWork() {
        return outcomesWithoutFailure().anyMatch(PlannedOutcome::mayChange);
    }

    /**
     * Whether a run would only repeat the observations of planning. That is not so after a kill, because the last soak
     * time and the check for crashes are still due.
     */
    public boolean isNoOp() {
        return !blocked()
                && !resumed.hasOpenTransaction()
                && !resumed.hasPinnedChanges()
                && outcomesWithoutFailure()
                        .allMatch(outcome ->
                                outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Skipped);
    }

    /** Whether a run may change a host: with its pending work, a rollback, or because a check fails and is rescued. */
    public boolean mayChange() {
        return hasPendingWork() || resumed.hasOpenTransaction() || (!isNoOp() && mayChangeOnFailure());
    }

    /** Whether a task that runs only on failure may change a host. */
    public boolean mayChangeOnFailure() {
        return tasks().filter(task -> task.onFailure() && !task.readOnly())
                .flatMap(TaskPlan::outcomes)
                .anyMatch(PlannedOutcome::mayChange);
    }

    private Stream<PlannedOutcome> outcomesWithoutFailure() {
        return tasks().filter(task -> !task.onFailure()).flatMap(TaskPlan::outcomes);
    }

    private Stream<TaskPlan> tasks() {
        return plays.stream().flatMap(play -> play.tasks().stream());
    }

    /** Whether no task can modify a host, whatever state it finds. */
    public boolean isReadOnly() {
        return !changes() && !resumed.hasOpenTransaction() && tasks().allMatch(TaskPlan::readOnly);
    }

    /** Whether a run is refused: a task is blocked, or a hazard is not accepted. */
    public boolean blocked() {
        return hasBlockers() || !openHazards().isEmpty();
    }

    public Notices notices() {
        return plays.stream().map(PlayPlan::notices).reduce(Notices.NONE, Notices::and);
    }

    public List<Hazard> hazards() {
        return notices().hazards();
    }

    /** Returns the hazards that the operator has not accepted. */
    public List<Hazard> openHazards() {
        return hazards().stream().filter(hazard -> !hazard.isAccepted()).toList();
    }

    /** Returns what a run of this saved plan has accepted. */
    public Acceptances acceptances() {
        return request.accepted().after(hazards());
    }

    /** Adds notices about the whole plan. They are shown with its first play. */
    public Plan withAdded(Notices additional) {
        return withPlays(plays.stream()
                .map(play -> play.number() == 0 ? play.withAdded(additional) : play)
                .toList());
    }

    /** Returns the plan of a run that changes no host, as a health check or a backup. Only a leak stops that. */
    public Plan forReading() {
        return withPlays(plays.stream()
                .map(play -> play.withNotices(
                        play.notices().mapHazards(hazard -> hazard.stopsReading() ? hazard : hazard.asNote())))
                .toList());
    }

    private Plan withPlays(List<PlayPlan> others) {
        return with(others, clientImpact);
    }

    /** Whether any task cannot work. */
    public boolean hasBlockers() {
        return outcomes().anyMatch(PlannedOutcome.Blocked.class::isInstance);
    }

    /**
     * Describes each host that now belongs to a service instance not recorded in this plan. Moves
     * between recorded instances are ignored, as the plan itself may cause them.
     */
    public List<String> replacements(List<HostIdentity> now) {
        return now.stream()
                .filter(current -> identities.stream()
                        .noneMatch(known ->
                                known.identity().id().equals(current.identity().id())))
                .flatMap(current -> identities.stream()
                        .filter(planned -> planned.isReplacedBy(current))
                        .map(planned -> planned.describeReplacement(current)))
                .toList();
    }

    /**
     * Describes each host that now belongs to another service instance with the recorded ID. An instance that has kept
     * one of its machines is the same: the others may have been replaced.
     */
    public List<String> otherMachines(List<HostIdentity> now) {
        return now.stream()
                .filter(current -> now.stream()
                        .filter(peer ->
                                peer.identity().id().equals(current.identity().id()))
                        .noneMatch(peer -> identities.stream().anyMatch(peer::isOnSameMachine)))
                .flatMap(current -> identities.stream()
                        .filter(planned -> planned.isOnOtherMachine(current))
                        .map(planned -> planned.describeOtherMachine(current)))
                .toList();
    }
}
