package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.account.AnsibleGroupModule;
import dev.rappel.modules.account.AnsibleUserModule;
import dev.rappel.modules.packages.AnsiblePackageModule;
import dev.rappel.modules.packages.AptModule;
import dev.rappel.modules.packages.DnfModule;
import dev.rappel.modules.query.GetentModule;
import dev.rappel.modules.query.PackageFactsModule;
import dev.rappel.modules.query.ServiceFactsModule;
import dev.rappel.modules.system.LocaleGenModule;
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
                AnsibleModule.of(LocaleGenModule.SPEC, LocaleGenModule::new, "community.general.locale_gen"),
                AnsibleModule.of(GetentModule.SPEC, GetentModule::new),
                AnsibleModule.of(PackageFactsModule.SPEC, PackageFactsModule::new),
                AnsibleModule.of(ServiceFactsModule.SPEC, ServiceFactsModule::new));
    }
}
