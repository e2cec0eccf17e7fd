package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.change.restart.OutageRestart;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Simultaneously restarts the members that are running with an expired CA. A rolling restart is impossible in this
 * state, because the remaining members would reject the restarted member regardless of the certificate it presents.
 */
public record ExpiredCaRestartModule(MemberDiscovery discovery)
        implements ResultlessModule<ExpiredCaRestartArguments, ExpiredCaRestartModule.State> {
    /**
     * The member and the state of its CAs.
     *
     * @param due whether a running member must restart
     * @param watched the CA files whose change makes a restart due
     * @param unreplaced the CA files that hold no valid CA
     */
    record State(Member member, boolean due, List<String> watched, List<String> unreplaced) {}

    public static final ModuleSpec<ExpiredCaRestartArguments> SPEC =
            ModuleSpec.of("etcd.expired_ca_restart", ExpiredCaRestartArguments.class, """
                Restarts a member that still runs with an expired CA after \
                `etcd.certificate_files` has replaced it, and starts a stopped member. Run \
                it on all members at once: the cluster is unavailable until a majority is \
                running. By default, a running member with a valid CA is not restarted.\
                """, """
                - name: Restart all members with the new CA
                  etcd.expired_ca_restart:
                  become: true
                """);

    @Override
    public ModuleSpec<ExpiredCaRestartArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<ExpiredCaRestartArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            MemberTlsFiles files =
                    MemberTlsFiles.on(host, discovery, call.args().unit());
            List<String> expired = files.expiredCaOptions();
            List<String> unreplaced = new ArrayList<>();
            for (String option : expired) {
                HostFile file = files.file(option).orElseThrow();
                if (file.parsed().cas().stream().allMatch(ca -> Validity.hasExpired(ca, Instant.now()))) {
                    unreplaced.add(file.path());
                }
            }
            return switch (call.args().restart()) {
                case "none" -> new State(files.member(), false, List.of(), unreplaced);
                case "changed" ->
                    new State(
                            files.member(),
                            !expired.isEmpty() || files.waitsForRestart(),
                            MemberTlsFiles.CA_OPTIONS.stream()
                                    .flatMap(option -> files.file(option).stream())
                                    .map(HostFile::path)
                                    .toList(),
                            unreplaced);
                default -> new State(files.member(), !expired.isEmpty(), List.of(), unreplaced);
            };
        });
    }

    @Override
    public State predict(State observed, ModuleCall<ExpiredCaRestartArguments> call, List<Act> earlier) {
        return new State(
                observed.member(),
                observed.due()
                        || earlier.stream().anyMatch(act -> observed.watched().contains(act.subject())),
                observed.watched(),
                observed.unreplaced().stream()
                        .filter(path ->
                                earlier.stream().noneMatch(act -> act.subject().equals(path)))
                        .toList());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<ExpiredCaRestartArguments> call) {
        if (!state.due() && state.member().process().isPresent()) {
            return new Change.None<>();
        }
        if (!state.unreplaced().isEmpty()) {
            return new Change.Blocked<>(
                    "the CA in " + state.unreplaced().getFirst() + " has expired",
                    "replace it with etcd-renew-certificates.yml");
        }
        Optional<HostProblem> blocker = state.member().supervisor().refusal(state.member());
        if (blocker.isPresent()) {
            return blocker.get().blocked();
        }
        Act act = OutageRestart.act(
                state.member(), call.args().deadline(), "restart with the new CA, together with all other members");
        if (call.args().restart().equals("none")) {
            act = Act.quiet(
                            Act.Kind.CHANGE,
                            act.subject(),
                            "start, together with the other stopped members",
                            act.steps().toArray(Step[]::new))
                    .withEffects(act.effects().stream()
                            .filter(effect -> !(effect instanceof Disruption))
                            .toList());
        }
        return new Change.Some<>(List.of(act), new State(state.member(), false, List.of(), List.of()), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<ExpiredCaRestartArguments> call, Act act)
            throws Failure, InterruptedException {
        OutageRestart.run(host, act);
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<ExpiredCaRestartArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("members cannot connect with the previous certificates");
    }
}
