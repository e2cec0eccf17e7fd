package dev.rappel.modules;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.AnsibleModuleSource;
import dev.rappel.modules.file.SlurpModule;
import dev.rappel.modules.file.ansible.AnsibleCopyModule;
import dev.rappel.modules.file.ansible.AnsibleEditModule;
import dev.rappel.modules.file.ansible.AnsibleFileModule;
import dev.rappel.modules.file.ansible.AnsibleStatModule;
import dev.rappel.modules.file.ansible.AnsibleTemplateModule;
import dev.rappel.modules.file.ansible.FetchModule;
import dev.rappel.modules.file.ansible.TempfileModule;
import dev.rappel.modules.file.find.FindModule;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Registers Ansible's modules for files. */
public final class AnsibleFileModules implements AnsibleModuleSource {

    @Override
    public List<AnsibleModule> modules() {
        return List.of(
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
                        .withAliases(Map.of(
                                "name", "paths", "path", "paths", "pattern", "patterns", "exclude", "excludes")));
    }

    /** Returns the usual aliases of {@code path}, and others that are given as {@code alias=argument}. */
    private static Map<String, String> pathAliases(String... others) {
        return Stream.concat(Stream.of("dest=path", "name=path"), Stream.of(others))
                .map(alias -> alias.split("=", 2))
                .collect(Collectors.toMap(alias -> alias[0], alias -> alias[1]));
    }
}
