package dev.rappel.modules.command;

import java.util.List;

/** The arguments of the native {@code command} and {@code shell}. */
interface CommandOrShellArguments {
    /** The executable and its arguments. */
    List<String> commandLine();

    /** The name of the module argument that holds the command. */
    String source();

    /** The command on one line, for display. */
    String text();

    CommandOptions options();
}
