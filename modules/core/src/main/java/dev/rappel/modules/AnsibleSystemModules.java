package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.account.AnsibleGroupModule;
import dev.rappel.modules.account.AnsibleUserModule;
import dev.rappel.modules.account.AuthorizedKeyModule;
import dev.rappel.modules.host.SysctlAnsibleModule;
import dev.rappel.modules.packages.AnsiblePackageModule;
import dev.rappel.modules.packages.AptKeyModule;
import dev.rappel.modules.packages.AptModule;
import dev.rappel.modules.packages.AptRepositoryModule;
import dev.rappel.modules.packages.Deb822RepositoryModule;
import dev.rappel.modules.packages.DnfModule;
import dev.rappel.modules.packages.DpkgSelectionsModule;
import dev.rappel.modules.query.GetentModule;
import dev.rappel.modules.query.PackageFactsModule;
import dev.rappel.modules.query.ServiceFactsModule;
import dev.rappel.modules.system.AlternativesModule;
import dev.rappel.modules.system.LocaleGenModule;
import dev.rappel.modules.system.ModprobeModule;
import java.util.List;
import java.util.Map;

/** Registers Ansible's modules for packages, accounts, system settings and facts. */
public final class AnsibleSystemModules implements AnsibleModuleSource {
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
                AnsibleModule.of(ServiceFactsModule.SPEC, ServiceFactsModule::new));
    }
}
