package dev.rappel.modules.file.edit;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.file.FileSpecs;

/** Replaces every match of a regular expression in a file. */
public final class ReplaceModule extends EditModule<ReplaceArguments> {
    public static final ModuleSpec<ReplaceArguments> SPEC =
            ModuleSpec.of("replace", ReplaceArguments.class, """
        Replaces every match of a regular expression in a UTF-8 file. The plan shows a diff, and \
        the change can be rolled back. Unlike in Ansible, a replacement that would change the \
        file again on every run is refused, and the result has no `msg` or `rc`.\
        """, """
        - name: Disable swap at boot
          replace:
            path: /etc/fstab
            regexp: '^([^#\\n].* swap .*)$'
            replace: '# \\1'
          become: true
        """).results(FileSpecs.placedFileResults());

    @Override
    public ModuleSpec<ReplaceArguments> spec() {
        return SPEC;
    }
}
