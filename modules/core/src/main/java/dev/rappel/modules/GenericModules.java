package dev.rappel.modules;

import dev.rappel.engine.module.ModuleRegistration;
import dev.rappel.engine.module.ModuleSource;
import dev.rappel.modules.account.AuthorizedKeyModule;
import dev.rappel.modules.account.GroupModule;
import dev.rappel.modules.account.UserModule;
import dev.rappel.modules.command.CommandOrShellModule;
import dev.rappel.modules.command.CommandSpec;
import dev.rappel.modules.control.AssertModule;
import dev.rappel.modules.control.ControlSpecs;
import dev.rappel.modules.control.DebugModule;
import dev.rappel.modules.control.FailModule;
import dev.rappel.modules.control.PauseModule;
import dev.rappel.modules.control.SetFactModule;
import dev.rappel.modules.control.TimestampModule;
import dev.rappel.modules.file.CopyModule;
import dev.rappel.modules.file.FileModule;
import dev.rappel.modules.file.FileSpecs;
import dev.rappel.modules.file.SlurpModule;
import dev.rappel.modules.file.StatModule;
import dev.rappel.modules.file.TemplateModule;
import dev.rappel.modules.file.ansible.FetchModule;
import dev.rappel.modules.file.ansible.TempfileModule;
import dev.rappel.modules.file.archive.UnarchiveModule;
import dev.rappel.modules.file.download.GetUrlModule;
import dev.rappel.modules.file.edit.EditModule;
import dev.rappel.modules.file.find.FindModule;
import dev.rappel.modules.host.FactsModule;
import dev.rappel.modules.host.FactsModuleSpec;
import dev.rappel.modules.host.RebootModule;
import dev.rappel.modules.host.SysctlModule;
import dev.rappel.modules.packages.AptRepositoryModule;
import dev.rappel.modules.packages.Deb822RepositoryModule;
import dev.rappel.modules.packages.DpkgSelectionsModule;
import dev.rappel.modules.packages.PackageModule;
import dev.rappel.modules.probe.ProbeSpecs;
import dev.rappel.modules.probe.UriModule;
import dev.rappel.modules.probe.WaitForModule;
import dev.rappel.modules.query.GetentModule;
import dev.rappel.modules.query.PackageFactsModule;
import dev.rappel.modules.query.PingModule;
import dev.rappel.modules.query.ServiceFactsModule;
import dev.rappel.modules.system.AlternativesModule;
import dev.rappel.modules.system.LocaleGenModule;
import dev.rappel.modules.system.ModprobeModule;
import dev.rappel.modules.systemd.SystemdModule;
import dev.rappel.modules.systemd.SystemdSpec;
import java.time.InstantSource;
import java.util.List;

/** Registers the modules that are not specific to a service. */
public final class GenericModules implements ModuleSource {
    @Override
    public String name() {
        return "Rappel's generic modules";
    }

    @Override
    public List<ModuleRegistration> modules() {
        return List.of(
                new ModuleRegistration(CommandSpec.COMMAND, () -> new CommandOrShellModule<>(CommandSpec.COMMAND)),
                new ModuleRegistration(CommandSpec.SHELL, () -> new CommandOrShellModule<>(CommandSpec.SHELL)),
                new ModuleRegistration(FileSpecs.COPY, CopyModule::new),
                new ModuleRegistration(FileSpecs.FILE, FileModule::new),
                new ModuleRegistration(FileSpecs.TEMPLATE, TemplateModule::new),
                new ModuleRegistration(EditModule.LINEINFILE, () -> new EditModule<>(EditModule.LINEINFILE)),
                new ModuleRegistration(EditModule.BLOCKINFILE, () -> new EditModule<>(EditModule.BLOCKINFILE)),
                new ModuleRegistration(EditModule.REPLACE, () -> new EditModule<>(EditModule.REPLACE)),
                new ModuleRegistration(SlurpModule.SPEC, SlurpModule::new),
                new ModuleRegistration(FindModule.SPEC, FindModule::new),
                new ModuleRegistration(TempfileModule.SPEC, TempfileModule::new),
                new ModuleRegistration(FetchModule.SPEC, FetchModule::new),
                new ModuleRegistration(PingModule.SPEC, PingModule::new),
                new ModuleRegistration(GetentModule.SPEC, GetentModule::new),
                new ModuleRegistration(PackageFactsModule.SPEC, PackageFactsModule::new),
                new ModuleRegistration(ServiceFactsModule.SPEC, ServiceFactsModule::new),
                new ModuleRegistration(StatModule.SPEC, StatModule::new),
                new ModuleRegistration(GetUrlModule.SPEC, GetUrlModule::new),
                new ModuleRegistration(UnarchiveModule.SPEC, UnarchiveModule::new),
                new ModuleRegistration(SystemdSpec.SYSTEMD, () -> new SystemdModule(SystemdSpec.SYSTEMD)),
                new ModuleRegistration(SystemdSpec.SERVICE, () -> new SystemdModule(SystemdSpec.SERVICE)),
                new ModuleRegistration(RebootModule.SPEC, RebootModule::new),
                new ModuleRegistration(SysctlModule.SPEC, SysctlModule::new),
                new ModuleRegistration(PackageModule.SPEC, PackageModule::new),
                new ModuleRegistration(AptRepositoryModule.SPEC, AptRepositoryModule::new),
                new ModuleRegistration(Deb822RepositoryModule.SPEC, Deb822RepositoryModule::new),
                new ModuleRegistration(DpkgSelectionsModule.SPEC, DpkgSelectionsModule::new),
                new ModuleRegistration(AuthorizedKeyModule.SPEC, AuthorizedKeyModule::new),
                new ModuleRegistration(AlternativesModule.SPEC, AlternativesModule::new),
                new ModuleRegistration(ModprobeModule.SPEC, ModprobeModule::new),
                new ModuleRegistration(LocaleGenModule.SPEC, LocaleGenModule::new),
                new ModuleRegistration(UserModule.SPEC, UserModule::new),
                new ModuleRegistration(GroupModule.SPEC, GroupModule::new),
                new ModuleRegistration(ControlSpecs.ASSERT, AssertModule::new),
                new ModuleRegistration(ControlSpecs.DEBUG, DebugModule::new),
                new ModuleRegistration(ControlSpecs.FAIL, FailModule::new),
                new ModuleRegistration(ControlSpecs.PAUSE, PauseModule::new),
                new ModuleRegistration(ControlSpecs.SET_FACT, SetFactModule::new),
                new ModuleRegistration(ControlSpecs.TIMESTAMP, () -> new TimestampModule(InstantSource.system())),
                new ModuleRegistration(ProbeSpecs.URI, UriModule::new),
                new ModuleRegistration(ProbeSpecs.WAIT_FOR, WaitForModule::new),
                new ModuleRegistration(FactsModuleSpec.FACTS, FactsModule::new));
    }
}
