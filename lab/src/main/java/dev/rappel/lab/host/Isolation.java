package dev.rappel.lab.host;

import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;

/** Puts a lab on a Docker network without a route out, and configures each host before it boots. */
public interface Isolation {
    /** Returns the addresses that the lab's subnet must not contain. */
    List<String> reservedAddresses();

    /**
     * Returns the script that runs on a host at every boot, before any other process. If it fails, the host does not
     * boot.
     *
     * @param hosts all hosts of the lab, in spec order
     * @param gateway this machine's address in the lab's network
     */
    BootScript bootScript(LabHost host, List<LabHost> hosts, String gateway);

    /** An {@code sh} script and its arguments. */
    record BootScript(String script, List<String> arguments) {
        String text() {
            StringBuilder text = new StringBuilder("set --");
            arguments.forEach(argument -> text.append(' ').append(ShellWords.singleQuote(argument)));
            return text + "\n" + script;
        }
    }
}
