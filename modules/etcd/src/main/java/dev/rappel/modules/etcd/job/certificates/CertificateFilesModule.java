package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs certificates, keys and CAs from a local directory on a member. */
public record CertificateFilesModule(MemberDiscovery discovery)
        implements ResultlessModule<CertificateFilesArguments, List<RenewedFile>>,
                LocalFileReader<CertificateFilesArguments, List<RenewedFile>> {

    public static final ModuleSpec<CertificateFilesArguments> SPEC =
            ModuleSpec.of("etcd.certificate_files", CertificateFilesArguments.class, """
                Installs certificates, keys or CAs from a local directory at the paths in \
                the member's configuration. All files are swapped together and keep the \
                owner and mode of the old ones, which are backed up next to them as \
                `.NAME.rappel-before`. etcd reloads certificates and keys for each \
                connection; CAs and systemd's credentials take effect after `etcd.start`.\
                """, """
                - name: Install the new certificates
                  etcd.certificate_files:
                    folder: certificates/prod
                  become: true
                """);

    @Override
    public ModuleSpec<CertificateFilesArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<CertificateFilesArguments> call) {
        return Optional.of(call.args().folder());
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    @Override
    public ObservationMethod<List<RenewedFile>> observe(ModuleCall<CertificateFilesArguments> call) {
        CertificateFilesArguments args = call.args();
        return new ObservationMethod.Direct<>(host -> RenewedMember.of(
                        MemberTlsFiles.on(host, discovery, args.access().unit()), args.folder())
                .changes(RenewalStep.of(args.step())));
    }

    @Override
    public Change<List<RenewedFile>> diff(List<RenewedFile> changes, ModuleCall<CertificateFilesArguments> call) {
        if (changes.isEmpty()) {
            return new Change.None<>();
        }
        List<Act> acts = new ArrayList<>();
        for (RenewedFile file : changes) {
            List<Step> steps = new ArrayList<>();
            steps.add(new Step.Put(new Upload(
                    file.content(),
                    file.staged(),
                    file.old().mode(),
                    Optional.of(file.old().owner()))));
            if (file.equals(changes.getLast())) {
                steps.add(step("exchange.sh", changes.stream().map(f -> f.old().path())));
            }
            acts.add(Act.quiet(Act.Kind.CHANGE, file.old().path(), file.description(), steps.toArray(Step[]::new)));
        }
        if (verifies(call.args()) && changes.stream().noneMatch(RenewedFile::needsRestart)) {
            acts.add(Act.quiet(Act.Kind.CHECK, "connections", "verify that the member presents the new certificates"));
        }
        return new Change.Some<>(acts, List.of(), Set.of());
    }

    private static boolean verifies(CertificateFilesArguments args) {
        return args.verify() && RenewalStep.of(args.step()) == RenewalStep.CERTIFICATES;
    }

    private static Step step(String script, Stream<String> args) {
        return ScriptFactory.step(
                ScriptFactory.text(CertificateFilesModule.class, script), args.toArray(String[]::new));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<CertificateFilesArguments> call, Act act)
            throws Failure, InterruptedException {
        if (act.kind() == Act.Kind.CHECK) {
            verify(host, call);
        } else if (verifies(call.args()) && act.steps().stream().anyMatch(Step.Run.class::isInstance)) {
            MemberAccessByHost connections = MemberAccessByHost.of(call);
            PeerConnections peers = PeerConnections.working(
                    new Etcd(host, connections), new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF));
            StepRunner.run(host, act.subject() + " was not changed", act.steps());
            peers.verify(host, Duration.ZERO); // etcd loads the files for each connection: nothing to wait for
        } else {
            StepRunner.run(host, act.subject() + " was not changed", act.steps());
        }
        return ModuleCall.nothing();
    }

    /**
     * Verifies the new certificates by opening new connections, because existing connections keep using the old ones.
     */
    private void verify(HostAccess host, ModuleCall<CertificateFilesArguments> call)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        try (EtcdClient rpc = MemberConnector.openUncached(etcd)) {
            var _ = rpc.status();
        }
        String unit = call.args().access().unit();
        List<HostProblem> problems = StartChecks.run(
                        etcd,
                        MemberStart.of(Occasion.HEALTH, discovery.on(host, unit))
                                .with(MemberStart.Trait.STRICT))
                .tlsProblems();
        if (!problems.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "the new certificates failed verification")
                    .why(problems.getFirst().what())
                    .help(problems.getFirst().help());
        }
    }

    @Override
    public Undo undo(
            List<RenewedFile> before,
            ModuleCall<CertificateFilesArguments> call,
            Change.Some<List<RenewedFile>> change) {
        List<FileRevert> reverts = before.stream().map(RenewedFile::revert).toList();
        // All backups are checked first: a certificate must not be restored without its key.
        List<Step> steps =
                new ArrayList<>(reverts.stream().map(FileRevert::preserve).toList());
        steps.add(step("back.sh", reverts.stream().flatMap(file -> Stream.of(file.path(), file.before()))));
        reverts.forEach(file -> steps.add(file.inspection()));
        return new Undo.Steps(steps);
    }

    @Override
    public Optional<GuardVerdict.Denied> refusalToUndo(
            HostAccess host, ModuleCall<CertificateFilesArguments> call, List<Act> acts)
            throws Failure, InterruptedException {
        MemberTlsFiles member =
                MemberTlsFiles.on(host, discovery, call.args().access().unit());
        return RestoredFilesCheck.problem(
                        host, member, acts.stream().map(Act::subject).collect(Collectors.toSet()))
                .map(why -> new GuardVerdict.Denied(
                        "with the earlier files, connections would fail: " + why,
                        "undo the later steps of a CA rotation first, or install valid files with etcd-renew-certificates.yml",
                        ModuleCall.nothing()));
    }
}
