package dev.rappel.modules.command;

import dev.rappel.engine.module.ModuleSpec;

/** Runs a script in a shell. */
public final class ShellModule extends CommandOrShellModule<ShellArguments> {
    public static final ModuleSpec<ShellArguments> SPEC =
            ModuleSpec.of("shell", ShellArguments.class, """
                Runs a shell script on the host, with pipes, redirections and expansion. If you \
                need none of these, `command` is safer. Use `creates`, `removes` or `unless` to \
                define when to skip it. Without them, a plan cannot predict whether it will run, \
                and the playbook is not idempotent. It cannot be rolled back.\
                """, """
                - name: Keep the list of packages
                  shell:
                    cmd: dpkg -l | sort > /srv/packages.txt
                    creates: /srv/packages.txt
                """).results(CommandSpec.RESULT);

    @Override
    public ModuleSpec<ShellArguments> spec() {
        return SPEC;
    }
}
