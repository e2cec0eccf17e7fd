package dev.rappel.ansible.modules;

import dev.rappel.ansible.modules.account.AnsibleUserModule;
import dev.rappel.ansible.modules.command.AnsibleCommand;
import dev.rappel.ansible.modules.command.AnsibleCommandModule;
import dev.rappel.ansible.modules.command.AsyncStatusModule;
import dev.rappel.ansible.modules.control.AnsibleAssertModule;
import dev.rappel.ansible.modules.control.AnsibleDebugModule;
import dev.rappel.ansible.modules.control.AnsibleFailModule;
import dev.rappel.ansible.modules.control.AnsiblePauseModule;
import dev.rappel.ansible.modules.control.AnsibleSetFactModule;
import dev.rappel.ansible.modules.file.AnsibleCopyModule;
import dev.rappel.ansible.modules.file.AnsibleEditModule;
import dev.rappel.ansible.modules.file.AnsibleFileModule;
import dev.rappel.ansible.modules.file.AnsibleStatModule;
import dev.rappel.ansible.modules.file.AnsibleTemplateModule;
import dev.rappel.ansible.modules.file.archive.AnsibleUnarchiveModule;
import dev.rappel.ansible.modules.file.download.AnsibleGetUrlModule;
import dev.rappel.ansible.modules.host.AnsibleRebootModule;
import dev.rappel.ansible.modules.host.SysctlAnsibleModule;
import dev.rappel.ansible.modules.packages.AnsiblePackageModule;
import dev.rappel.ansible.modules.packages.AptKeyModule;
import dev.rappel.ansible.modules.packages.DnfModule;
import dev.rappel.ansible.modules.probe.AnsibleUriModule;
import dev.rappel.ansible.modules.probe.AnsibleWaitForModule;
import dev.rappel.ansible.modules.probe.WaitForConnectionModule;
import dev.rappel.ansible.modules.setup.SetupModule;
import dev.rappel.ansible.modules.systemd.AnsibleSystemdModule;
import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.account.AnsibleGroupModule;
import dev.rappel.modules.account.AuthorizedKeyModule;
import dev.rappel.modules.file.SlurpModule;
import dev.rappel.modules.file.ansible.FetchModule;
import dev.rappel.modules.file.ansible.TempfileModule;
import dev.rappel.modules.file.find.FindModule;
import dev.rappel.modules.packages.AptModule;
import dev.rappel.modules.packages.AptRepositoryModule;
import dev.rappel.modules.packages.Deb822RepositoryModule;
import dev.rappel.modules.packages.DpkgSelectionsModule;
import dev.rappel.modules.query.GetentModule;
import dev.rappel.modules.query.PackageFactsModule;
import dev.rappel.modules.query.PingModule;
import dev.rappel.modules.query.ServiceFactsModule;
import dev.rappel.modules.system.AlternativesModule;
import dev.rappel.modules.system.LocaleGenModule;
import dev.rappel.modules.system.ModprobeModule;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Registers Ansible's modules. */
public final class GenericAnsibleModules implements AnsibleModuleSource {
    private static final Map<String, String> PACKAGE_ALIASES = Map.of(
            "pkg",
            "name",
            "package",
            "name",
            "update-cache",
            "update_cache",
            "default-release",
            "default_release",
            "install-recommends",
            "install_recommends",
            "allow-unauthenticated",
            "allow_unauthenticated",
            "allow-downgrade",
            "allow_downgrade",
            "allow-downgrades",
            "allow_downgrade",
            "allow_downgrades",
            "allow_downgrade");

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
                // Files
                AnsibleModule.of(AnsibleCopyModule.SPEC, AnsibleCopyModule::new).withSource(AnsibleModule.Source.FILE),
                AnsibleModule.of(AnsibleTemplateModule.SPEC, AnsibleTemplateModule::new)
                        .withSource(AnsibleModule.Source.TEMPLATE),
                AnsibleModule.of(AnsibleFileModule.SPEC, AnsibleFileModule::new).withAliases(pathAliases()),
                AnsibleModule.of(AnsibleStatModule.SPEC, AnsibleStatModule::new)
                        .withAliases(pathAliases(
                                "mime=get_mime",
                                "mime_type=get_mime",
                                "mime-type=get_mime",
                                "attr=get_attributes",
                                "attributes=get_attributes",
                                "checksum=checksum_algorithm",
                                "checksum_algo=checksum_algorithm")),
                AnsibleModule.of(
                                AnsibleEditModule.LINEINFILE,
                                () -> new AnsibleEditModule<>(AnsibleEditModule.LINEINFILE))
                        .withAliases(pathAliases("destfile=path", "regex=regexp", "value=line")),
                AnsibleModule.of(
                                AnsibleEditModule.BLOCKINFILE,
                                () -> new AnsibleEditModule<>(AnsibleEditModule.BLOCKINFILE))
                        .withAliases(pathAliases("destfile=path", "content=block")),
                AnsibleModule.of(AnsibleEditModule.REPLACE, () -> new AnsibleEditModule<>(AnsibleEditModule.REPLACE))
                        .withAliases(pathAliases("destfile=path")),
                AnsibleModule.of(AnsibleEditModule.INI_FILE, () -> new AnsibleEditModule<>(AnsibleEditModule.INI_FILE))
                        .withAliases(Map.of("dest", "path")),
                AnsibleModule.of(TempfileModule.SPEC, TempfileModule::new),
                AnsibleModule.of(FetchModule.SPEC, FetchModule::new),
                AnsibleModule.of(SlurpModule.SPEC, SlurpModule::new).withAliases(Map.of("path", "src")),
                AnsibleModule.of(FindModule.SPEC, FindModule::new)
                        .withAliases(
                                Map.of("name", "paths", "path", "paths", "pattern", "patterns", "exclude", "excludes")),
                // Commands, services and control flow
                command(AnsibleCommandModule.COMMAND),
                command(AnsibleCommandModule.SHELL),
                AnsibleModule.of(AsyncStatusModule.SPEC, AsyncStatusModule::new),
                command(AnsibleCommandModule.RAW),
                command(AnsibleCommandModule.SCRIPT).withSource(AnsibleModule.Source.FILE),
                AnsibleModule.of(
                                AnsibleSystemdModule.SPEC,
                                AnsibleSystemdModule::new,
                                "ansible.builtin.systemd",
                                "ansible.builtin.service")
                        .withAliases(Map.of(
                                "service", "name",
                                "unit", "name",
                                "daemon-reload", "daemon_reload",
                                "daemon-reexec", "daemon_reexec",
                                "args", "arguments")),
                AnsibleModule.of(AnsibleRebootModule.SPEC, AnsibleRebootModule::new),
                AnsibleModule.of(AnsiblePauseModule.SPEC, AnsiblePauseModule::new),
                AnsibleModule.of(AnsibleDebugModule.SPEC, AnsibleDebugModule::new),
                AnsibleModule.of(AnsibleSetFactModule.SPEC, AnsibleSetFactModule::new),
                AnsibleModule.of(AnsibleAssertModule.SPEC, AnsibleAssertModule::new)
                        .withAliases(Map.of("msg", "fail_msg")),
                AnsibleModule.of(AnsibleFailModule.SPEC, AnsibleFailModule::new),
                // Packages, accounts, system settings and facts
                AnsibleModule.of(AptModule.SPEC, AptModule::new).withAliases(PACKAGE_ALIASES),
                AnsibleModule.of(AnsiblePackageModule.SPEC, AnsiblePackageModule::new)
                        .withAliases(PACKAGE_ALIASES),
                AnsibleModule.of(DnfModule.SPEC, DnfModule::new, "ansible.builtin.yum", "ansible.builtin.dnf5")
                        .withAliases(Map.of("pkg", "name", "expire-cache", "update_cache")),
                AnsibleModule.of(AnsibleUserModule.SPEC, AnsibleUserModule::new)
                        .withAliases(Map.of("user", "name", "createhome", "create_home")),
                AnsibleModule.of(AnsibleGroupModule.SPEC, AnsibleGroupModule::new),
                AnsibleModule.of(AptRepositoryModule.SPEC, AptRepositoryModule::new)
                        .withAliases(Map.of("update-cache", "update_cache")),
                AnsibleModule.of(Deb822RepositoryModule.SPEC, Deb822RepositoryModule::new),
                AnsibleModule.of(AptKeyModule.SPEC, AptKeyModule::new),
                AnsibleModule.of(DpkgSelectionsModule.SPEC, DpkgSelectionsModule::new),
                AnsibleModule.of(SysctlAnsibleModule.SPEC, SysctlAnsibleModule::new, "ansible.builtin.sysctl")
                        .withAliases(Map.of("key", "name", "val", "value")),
                AnsibleModule.of(AuthorizedKeyModule.SPEC, AuthorizedKeyModule::new, "ansible.posix.authorized_key"),
                AnsibleModule.of(AlternativesModule.SPEC, AlternativesModule::new, "community.general.alternatives")
                        .withAliases(Map.of("slaves", "subcommands")),
                AnsibleModule.of(ModprobeModule.SPEC, ModprobeModule::new, "community.general.modprobe"),
                AnsibleModule.of(LocaleGenModule.SPEC, LocaleGenModule::new, "community.general.locale_gen"),
                AnsibleModule.of(GetentModule.SPEC, GetentModule::new),
                AnsibleModule.of(PackageFactsModule.SPEC, PackageFactsModule::new),
                AnsibleModule.of(ServiceFactsModule.SPEC, ServiceFactsModule::new),
                // Facts, downloads, archives and probes
                AnsibleModule.of(SetupModule.SPEC, SetupModule::new, "ansible.builtin.gather_facts"),
                AnsibleModule.of(AnsibleGetUrlModule.SPEC, AnsibleGetUrlModule::new)
                        .withAliases(Map.of("username", "url_username", "password", "url_password")),
                AnsibleModule.of(AnsibleUriModule.SPEC, AnsibleUriModule::new)
                        .withAliases(Map.of("user", "url_username", "password", "url_password")),
                AnsibleModule.of(AnsibleUnarchiveModule.SPEC, AnsibleUnarchiveModule::new)
                        .withSource(AnsibleModule.Source.FILE),
                AnsibleModule.of(AnsibleWaitForModule.SPEC, AnsibleWaitForModule::new),
                AnsibleModule.of(WaitForConnectionModule.SPEC, WaitForConnectionModule::new),
                AnsibleModule.of(PingModule.SPEC, PingModule::new));
    }

    /** Returns the usual aliases of {@code path}, and others that are given as {@code alias=argument}. */
    private static Map<String, String> pathAliases(String... others) {
        return Stream.concat(Stream.of("dest=path", "name=path"), Stream.of(others))
                .map(alias -> alias.split("=", 2))
                .collect(Collectors.toMap(alias -> alias[0], alias -> alias[1]));
    }

    private static <A extends Record & AnsibleCommand> AnsibleModule command(ModuleSpec<A> spec) {
        return AnsibleModule.of(spec, () -> new AnsibleCommandModule<>(spec));
    }
}
