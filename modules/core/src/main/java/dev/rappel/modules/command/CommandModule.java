package dev.rappel.modules.command;

import dev.rappel.engine.module.ModuleSpec;

/** Runs a command without a shell. */
public final class CommandModule extends CommandOrShellModule<CommandArguments> {
    @Override
    public ModuleSpec<CommandArguments> spec() {
        return CommandSpec.COMMAND;
    }
}
