package dev.rappel.engine.ssh.config;

import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A host through which other hosts are reached.
 *
 * @param host an address, or an alias from the ssh configuration
 * @param arguments ssh arguments for this hop only
 */
public record JumpHost(String host, Optional<String> user, OptionalInt port, List<String> arguments) {
    public JumpHost {
        arguments = List.copyOf(arguments);
    }

    /**
     * Parses {@code ProxyJump}: comma-separated {@code [user@]host[:port]} or {@code ssh://…}.
     *
     * @return empty if it is malformed
     */
    static Optional<List<JumpHost>> chain(String text) {
        if (text.equals("none") || text.isEmpty()) {
            return Optional.of(List.of());
        }
        List<JumpHost> jumps = new ArrayList<>();
        for (String word : text.split(",", -1)) {
            Optional<JumpHost> jump = one(word.strip());
            if (jump.isEmpty()) {
                return Optional.empty();
            }
            jumps.add(jump.get());
        }
        return Optional.of(jumps);
    }

    private static Optional<JumpHost> one(String word) {
        String rest = word.startsWith("ssh://") ? word.substring(6) : word;
        rest = rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
        int at = rest.lastIndexOf('@');
        Optional<String> user = at < 0 ? Optional.empty() : Optional.of(rest.substring(0, at));
        String host = rest.substring(at + 1);
        String port = "";
        if (host.startsWith("[")) {
            int end = host.indexOf(']');
            if (end < 0) {
                return Optional.empty();
            }
            String after = host.substring(end + 1);
            host = host.substring(1, end);
            if (!after.isEmpty() && !after.startsWith(":")) {
                return Optional.empty();
            }
            port = after.isEmpty() ? "" : after.substring(1);
        } else if (host.indexOf(':') >= 0 && host.indexOf(':') == host.lastIndexOf(':')) {
            port = host.substring(host.indexOf(':') + 1);
            host = host.substring(0, host.indexOf(':'));
        }
        if (host.isEmpty() || host.startsWith("-") || host.indexOf(' ') >= 0) {
            return Optional.empty();
        }
        String name = host;
        return port.isEmpty()
                ? Optional.of(new JumpHost(name, user, OptionalInt.empty(), List.of()))
                : number(port).map(p -> new JumpHost(name, user, OptionalInt.of(p), List.of()));
    }

    private static Optional<Integer> number(String port) {
        try {
            int number = Integer.parseInt(port);
            return number > 0 && number < 65536 ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a {@code ProxyCommand} that is equivalent to {@code ProxyJump}, as found in many
     * inventories: {@code ssh -W %h:%p [-q] [options] host}.
     *
     * @param local supplies the home directory for {@code ~}
     * @return empty for any other command
     */
    static Optional<JumpHost> ofCommand(String command, LocalUserAndHost local) {
        List<String> words = split(command);
        if (words.isEmpty() || !(words.get(0).equals("ssh") || words.get(0).endsWith("/ssh"))) {
            return Optional.empty();
        }
        List<String> arguments = new ArrayList<>();
        Optional<String> host = Optional.empty();
        boolean forwards = false;
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            boolean hasMore = i + 1 < words.size();
            if (word.equals("-W") && hasMore) {
                forwards = isTarget(words.get(++i));
            } else if (word.startsWith("-W")) {
                forwards = isTarget(word.substring(2));
            } else if (List.of("-F", "-i", "-p", "-l", "-o", "-J").contains(word) && hasMore) {
                arguments.add(word);
                arguments.add(local.withHome(words.get(++i)));
            } else if (word.length() > 2 && word.matches("-[FiploJ].*")) {
                arguments.add(word);
            } else if (word.equals("-4") || word.equals("-6")) {
                arguments.add(word);
            } else if (!word.startsWith("-") && host.isEmpty()) {
                host = Optional.of(word);
            } else if (!IGNORED_FLAGS.contains(word)) {
                return Optional.empty();
            }
        }
        return forwards && words.stream().filter(w -> w.contains("%")).count() == 1
                ? host.flatMap(JumpHost::one).map(j -> new JumpHost(j.host, j.user, j.port, arguments))
                : Optional.empty();
    }

    private static final List<String> IGNORED_FLAGS = List.of("-q", "-a", "-A", "-x", "-T", "-C");

    private static boolean isTarget(String word) {
        return word.equals("%h:%p") || word.equals("[%h]:%p");
    }

    /**
     * Splits a command into arguments. Returns an empty list if the command uses any shell syntax other than quoting.
     */
    private static List<String> split(String command) {
        ShellWords split = ShellWords.split(
                command.startsWith("exec ") ? command.substring(5) : command, ShellWords.Dialect.QUOTES_ONLY);
        return split.unclosed().isPresent() || command.matches(".*[|&;<>$`\\\\(){}*].*") ? List.of() : split.texts();
    }

    /** Returns a key that is equal for identical hops. */
    public String key() {
        return user.orElse("") + "@" + host + ":" + port + Arrays.toString(arguments.toArray());
    }
}
