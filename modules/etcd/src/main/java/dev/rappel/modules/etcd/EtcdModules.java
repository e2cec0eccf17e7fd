package dev.rappel.modules.etcd;

import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.modules.etcd.access.rpc.ClientWarmUp;
import dev.rappel.modules.etcd.change.MemberModules;
import dev.rappel.modules.etcd.change.leadership.LeaderStepDownModule;
import dev.rappel.modules.etcd.cluster.consistency.CompareModule;
import dev.rappel.modules.etcd.cluster.report.CertificateExpiryModule;
import dev.rappel.modules.etcd.cluster.report.HealthModule;
import dev.rappel.modules.etcd.cluster.report.HealthSpecs;
import dev.rappel.modules.etcd.cluster.report.MemberFactsModule;
import dev.rappel.modules.etcd.cluster.report.StatusModule;
import dev.rappel.modules.etcd.cluster.report.VerifyModule;
import dev.rappel.modules.etcd.job.availability.AvailabilityModule;
import dev.rappel.modules.etcd.job.certificates.AddCertificatesModule;
import dev.rappel.modules.etcd.job.certificates.CertificateFilesModule;
import dev.rappel.modules.etcd.job.certificates.ExpiredCaRestartModule;
import dev.rappel.modules.etcd.job.certificates.IssueModule;
import dev.rappel.modules.etcd.job.certificates.RenewalPreflightModule;
import dev.rappel.modules.etcd.job.creation.BootstrapModule;
import dev.rappel.modules.etcd.job.creation.CreationPreflightModule;
import dev.rappel.modules.etcd.job.creation.FirstQuorumModule;
import dev.rappel.modules.etcd.job.creation.InstallModule;
import dev.rappel.modules.etcd.job.creation.ResetModule;
import dev.rappel.modules.etcd.job.downgrade.DowngradeModule;
import dev.rappel.modules.etcd.job.downgrade.RaftSnapshotModule;
import dev.rappel.modules.etcd.job.membership.CorruptAlarmModule;
import dev.rappel.modules.etcd.job.membership.DivergedMemberModule;
import dev.rappel.modules.etcd.job.membership.JoinModule;
import dev.rappel.modules.etcd.job.membership.LeaveModule;
import dev.rappel.modules.etcd.job.membership.LostMemberModule;
import dev.rappel.modules.etcd.job.membership.StrayMemberModule;
import dev.rappel.modules.etcd.job.preflight.NextVersionModule;
import dev.rappel.modules.etcd.job.preflight.PreflightModule;
import dev.rappel.modules.etcd.job.restore.HostTestRestore;
import dev.rappel.modules.etcd.job.restore.QuorumModule;
import dev.rappel.modules.etcd.job.restore.RestoreModule;
import dev.rappel.modules.etcd.job.restore.RestorePreflightModule;
import dev.rappel.modules.etcd.job.restore.RestoredAlarmsModule;
import dev.rappel.modules.etcd.job.restore.SalvageModule;
import dev.rappel.modules.etcd.job.restore.ServingModule;
import dev.rappel.modules.etcd.job.snapshot.SnapshotModule;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.space.CompactionModule;
import dev.rappel.modules.etcd.job.space.DefragModule;
import dev.rappel.modules.etcd.job.space.QuotaModule;
import dev.rappel.modules.etcd.job.space.SpaceAlarmModule;
import dev.rappel.modules.etcd.job.tuning.MeasureModule;
import dev.rappel.modules.etcd.job.tuning.PeerTrafficPriorityModule;
import dev.rappel.modules.etcd.job.tuning.PriorityModule;
import dev.rappel.modules.etcd.job.urls.AddressPlanModule;
import dev.rappel.modules.etcd.job.urls.TlsPlanModule;
import dev.rappel.modules.etcd.job.users.AuthExportModule;
import dev.rappel.modules.etcd.job.users.AuthModule;
import dev.rappel.modules.etcd.job.users.PasswordWatchModule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Registers the etcd modules. */
public final class EtcdModules implements ModuleSource {
    private final MemberModules host = new MemberModules();
    private final ClientWarmUp warmUp = new ClientWarmUp();
    private final SnapshotReader snapshots =
            new SnapshotReader(UserCacheDirectory.ofThisUser().resolve("snapshots"));

    @Override
    public String name() {
        return "Rappel's etcd modules";
    }

    @Override
    public List<ModuleRegistration> modules() {
        List<ModuleRegistration> all = new ArrayList<>(host.modules());
        Collections.addAll(
                all,
                new ModuleRegistration(HealthSpecs.MEMBER, MemberFactsModule::new),
                new ModuleRegistration(HealthSpecs.HEALTH, HealthModule::new),
                new ModuleRegistration(StatusModule.SPEC, () -> new StatusModule(host.discovery())),
                new ModuleRegistration(AuthModule.SPEC, AuthModule::new),
                new ModuleRegistration(AuthExportModule.SPEC, AuthExportModule::new),
                new ModuleRegistration(PasswordWatchModule.SPEC, PasswordWatchModule::new),
                new ModuleRegistration(CompareModule.SPEC, CompareModule::new),
                new ModuleRegistration(HealthSpecs.VERIFY, () -> new VerifyModule(host.discovery())),
                new ModuleRegistration(HealthSpecs.CERTIFICATES, CertificateExpiryModule::new),
                new ModuleRegistration(LeaderStepDownModule.SPEC, LeaderStepDownModule::new),
                new ModuleRegistration(DowngradeModule.SPEC, DowngradeModule::new),
                new ModuleRegistration(
                        RaftSnapshotModule.SPEC, () -> new RaftSnapshotModule(host.discovery(), host.releases())),
                new ModuleRegistration(
                        SnapshotModule.SPEC, () -> new SnapshotModule(new HostTestRestore(host.discovery()))),
                new ModuleRegistration(RenewalPreflightModule.SPEC, () -> new RenewalPreflightModule(host.discovery())),
                new ModuleRegistration(ExpiredCaRestartModule.SPEC, () -> new ExpiredCaRestartModule(host.discovery())),
                new ModuleRegistration(CertificateFilesModule.SPEC, () -> new CertificateFilesModule(host.discovery())),
                new ModuleRegistration(
                        RestorePreflightModule.SPEC, () -> new RestorePreflightModule(host.discovery(), snapshots)),
                new ModuleRegistration(IssueModule.SPEC, () -> new IssueModule(host.discovery())),
                new ModuleRegistration(AddCertificatesModule.SPEC, () -> new AddCertificatesModule(host.discovery())),
                new ModuleRegistration(
                        CreationPreflightModule.SPEC,
                        () -> new CreationPreflightModule(host.discovery(), host.releases())),
                new ModuleRegistration(InstallModule.SPEC, () -> new InstallModule(host.discovery(), host.releases())),
                new ModuleRegistration(BootstrapModule.SPEC, () -> new BootstrapModule(host.discovery())),
                new ModuleRegistration(ResetModule.SPEC, () -> new ResetModule(host.discovery())),
                new ModuleRegistration(FirstQuorumModule.SPEC, () -> new FirstQuorumModule(host.discovery())),
                new ModuleRegistration(TlsPlanModule.SPEC, () -> new TlsPlanModule(host.discovery())),
                new ModuleRegistration(AddressPlanModule.SPEC, () -> new AddressPlanModule(host.discovery())),
                new ModuleRegistration(SalvageModule.SPEC, () -> new SalvageModule(host.discovery())),
                new ModuleRegistration(RestoredAlarmsModule.SPEC, RestoredAlarmsModule::new),
                new ModuleRegistration(ServingModule.SPEC, ServingModule::new),
                new ModuleRegistration(QuorumModule.SPEC, () -> new QuorumModule(host.discovery())),
                new ModuleRegistration(RestoreModule.SPEC, () -> new RestoreModule(host.discovery(), snapshots)),
                new ModuleRegistration(CompactionModule.SPEC, CompactionModule::new),
                new ModuleRegistration(DefragModule.SPEC, DefragModule::new),
                new ModuleRegistration(QuotaModule.SPEC, QuotaModule::new),
                new ModuleRegistration(SpaceAlarmModule.SPEC, SpaceAlarmModule::new),
                new ModuleRegistration(
                        PreflightModule.SPEC, () -> new PreflightModule(host.discovery(), host.releases())),
                new ModuleRegistration(LostMemberModule.SPEC, LostMemberModule::new),
                new ModuleRegistration(DivergedMemberModule.SPEC, DivergedMemberModule::new),
                new ModuleRegistration(CorruptAlarmModule.SPEC, CorruptAlarmModule::new),
                new ModuleRegistration(JoinModule.SPEC, () -> new JoinModule(host.discovery(), host.start())),
                new ModuleRegistration(LeaveModule.SPEC, () -> new LeaveModule(host.discovery())),
                new ModuleRegistration(StrayMemberModule.SPEC, () -> new StrayMemberModule(host.discovery())),
                new ModuleRegistration(
                        NextVersionModule.SPEC,
                        () -> new NextVersionModule(
                                host.discovery(), host.releases().archives())),
                new ModuleRegistration(MeasureModule.SPEC, () -> new MeasureModule(host.discovery())),
                new ModuleRegistration(PriorityModule.SPEC, PriorityModule::new),
                new ModuleRegistration(PeerTrafficPriorityModule.SPEC, PeerTrafficPriorityModule::new),
                new ModuleRegistration(AvailabilityModule.SPEC, AvailabilityModule::new));
        return all.stream().map(this::warmingUp).toList();
    }

    /** A playbook that uses any of these modules will need the client. */
    private ModuleRegistration warmingUp(ModuleRegistration module) {
        return new ModuleRegistration(module.spec(), () -> {
            warmUp.start();
            return module.maker().get();
        });
    }
}
