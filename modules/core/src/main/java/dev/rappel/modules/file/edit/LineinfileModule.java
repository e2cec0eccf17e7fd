package dev.rappel.modules.file.edit;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.file.FileSpecs;

/** Adds, changes or removes a line in a file. */
public final class LineinfileModule extends EditModule<LineinfileArguments> {
    public static final ModuleSpec<LineinfileArguments> SPEC =
            ModuleSpec.of("lineinfile", LineinfileArguments.class, """
                Adds, replaces or removes a line in a file. The plan shows a diff. The previous \
                file is backed up, so the change can be rolled back. Use \
                `blockinfile` for several lines, and `template` to manage the whole file.\
                """, """
                - name: Root logs in with a key only
                  lineinfile:
                    path: /etc/ssh/sshd_config
                    regexp: ^#?PermitRootLogin
                    line: PermitRootLogin prohibit-password
                    validate: /usr/sbin/sshd -t -f %s
                  become: true
                """).results(FileSpecs.placedFileResults());

    @Override
    public ModuleSpec<LineinfileArguments> spec() {
        return SPEC;
    }
}
