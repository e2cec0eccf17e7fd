package dev.rappel.modules.file.edit;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.file.FileSpecs;

/** Adds, changes or removes a block of lines between two markers in a file. */
public final class BlockinfileModule extends EditModule<BlockinfileArguments> {
    public static final ModuleSpec<BlockinfileArguments> SPEC =
            ModuleSpec.of("blockinfile", BlockinfileArguments.class, """
                Adds, updates or removes a block of lines between two marker lines in a file. The \
                markers are compatible with Ansible's. The plan shows a diff. The previous file is \
                backed up, so the change can be rolled back.\
                """, """
                - name: Names of the cluster's hosts
                  blockinfile:
                    path: /etc/hosts
                    marker: "# {mark} cluster"
                    block: |
                      10.0.0.1 db1
                      10.0.0.2 db2
                  become: true
                """).results(FileSpecs.placedFileResults());

    @Override
    public ModuleSpec<BlockinfileArguments> spec() {
        return SPEC;
    }
}
