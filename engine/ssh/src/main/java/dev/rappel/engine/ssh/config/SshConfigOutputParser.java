package dev.rappel.engine.ssh.config;

import dev.rappel.engine.ssh.keys.SshAlgorithms;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the output of {@code ssh -G}: one setting per line, starting with its lower-case name. */
final class SshConfigOutputParser {
    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DEFAULT_ALIVE_INTERVAL = Duration.ofSeconds(15);
    private static final int ALIVE_COUNT = 3;
    private static final Optional<String> YES = Optional.of("yes");

    /**
     * Debian's default {@code ServerAliveInterval} under {@code BatchMode}, in seconds. It is treated as unset,
     * because detecting a lost connection would take 15 minutes.
     */
    private static final int BATCH_INTERVAL = 300;

    /**
     * Characters that ssh 9.6 and later rejects in names, because {@code ProxyCommand} runs in a
     * shell.
     */
    private static final Pattern UNSAFE = Pattern.compile("['`\"$\\\\;&<>|(){}\\s]");

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1", Pattern.CASE_INSENSITIVE);

    private final String alias;
    private final Map<String, List<String>> lines = new HashMap<>();
    private final LocalUserAndHost local;

    /**
     * @param alias the host name passed to ssh
     * @param local supplies {@code ~}, {@code %u} and {@code $NAME}
     */
    SshConfigOutputParser(String alias, String text, LocalUserAndHost local) {
        this.alias = alias;
        this.local = local;
        for (String line : text.split("\n", -1)) {
            int space = line.indexOf(' ');
            if (space > 0) {
                lines.computeIfAbsent(line.substring(0, space).toLowerCase(Locale.ROOT), k -> new ArrayList<>())
                        .add(line.substring(space + 1).strip());
            }
        }
    }

    SshSettings settings() {
        // The alias may be user@host. If ssh was run, it has already split the two.
        int at = alias.lastIndexOf('@');
        String address = first("hostname").orElse(alias.substring(at + 1));
        int port = number("port", 22);
        String user = first("user").orElse(at < 1 ? local.user() : alias.substring(0, at));
        Optional<String> keyAlias = named("hostkeyalias");
        SshConfigTokens direct = new SshConfigTokens(local, alias, address, port, user, keyAlias, connectionHash(), "");
        Optional<List<JumpHost>> named = named("proxyjump").map(direct::command).flatMap(JumpHost::chain);
        SshConfigTokens tokens = named.filter(j -> !j.isEmpty())
                .map(j -> direct.through(j.getLast().host()))
                .orElse(direct);
        List<Path> userFiles = files("userknownhostsfile", "~/.ssh/known_hosts ~/.ssh/known_hosts2", tokens);
        List<Path> all = new ArrayList<>(userFiles);
        all.addAll(files("globalknownhostsfile", "/etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2", tokens));
        Optional<String> command = named("proxycommand");
        List<JumpHost> jumps = named.or(
                        () -> command.flatMap(c -> JumpHost.ofCommand(c, local)).map(List::of))
                .orElse(List.of());
        Optional<String> unsupportedRoute = named("proxyjump")
                .filter(j -> named.isEmpty())
                .map(j -> "ProxyJump " + j)
                .or(() -> command.filter(
                                c -> UNSAFE.matcher(names(c, address, user)).find())
                        .map(c -> c + ", with shell metacharacters in the host or user name"));
        int alive = number("serveraliveinterval", 0);
        alive = alive == BATCH_INTERVAL && first("batchmode").equals(YES) ? 0 : alive;
        return new SshSettings(
                alias,
                address,
                port,
                user,
                source(),
                each("identityfile", DEFAULT_KEYS, tokens),
                each("certificatefile", List.of(), tokens),
                first("identitiesonly").equals(YES),
                agent(tokens),
                all,
                userFiles,
                strictness(address),
                first("hashknownhosts").equals(YES),
                keyAlias,
                jumps,
                command.filter(c -> jumps.isEmpty()).map(tokens::command),
                unsupportedRoute,
                named("knownhostscommand").map(c -> new KnownHostsCommand(c, tokens)),
                named("revokedhostkeys").map(f -> LocalPaths.of(tokens.expand(f))),
                // A proxy command may wait for a sign-on in a browser.
                seconds(
                        "connecttimeout",
                        command.isPresent() && jumps.isEmpty() ? SshTarget.SIGN_ON_TIMEOUT : DEFAULT_CONNECT_TIMEOUT),
                alive == 0 ? DEFAULT_ALIVE_INTERVAL : Duration.ofSeconds(alive),
                alive == 0 ? ALIVE_COUNT : Math.max(1, number("serveralivecountmax", ALIVE_COUNT)),
                algorithms(),
                needsOpenSsh(tokens),
                first("forkafterauthentication").equals(YES));
    }

    /** Only ssh can resolve a list that starts with a sign, because it modifies ssh's defaults. */
    private Map<String, List<String>> algorithms() {
        Map<String, List<String>> lists = new HashMap<>();
        for (String option : SshAlgorithms.OPTIONS) {
            first(option)
                    .filter(list -> Character.isLetterOrDigit(list.charAt(0)))
                    .ifPresent(list -> lists.put(option, List.of(list.split(",", -1))));
        }
        return lists;
    }

    private Optional<String> needsOpenSsh(SshConfigTokens tokens) {
        if (named("proxycommand").isPresent() && first("proxyusefdpass").equals(YES)) {
            return Optional.of("ProxyUseFdpass");
        } else if (first("gssapikeyexchange").equals(YES)) {
            return Optional.of("GSSAPIKeyExchange");
        } else if (files("revokedhostkeys", "", tokens).size() > 1) {
            return Optional.of("RevokedHostKeys with several files");
        }
        return named("pkcs11provider").map(_ -> "PKCS11Provider").or(() -> SshAlgorithms.unsupported(algorithms()));
    }

    /**
     * Concatenates the host and user names that may be substituted into a proxy command, so that they can be checked
     * for shell metacharacters. The user name is included only if the command contains {@code %r}, because Windows
     * domain user names contain a backslash.
     */
    private String names(String command, String address, String user) {
        return alias + address + (command.contains("%r") ? user : "");
    }

    private SourceAddress source() {
        return new SourceAddress(
                switch (first("addressfamily").orElse("any")) {
                    case "inet" -> SourceAddress.Family.IPV4;
                    case "inet6" -> SourceAddress.Family.IPV6;
                    default -> SourceAddress.Family.ANY;
                },
                first("bindaddress"),
                first("bindinterface"));
    }

    /** Extracts the connection hash from the path requested with {@link SshConfigQuery#HASH}. */
    private Optional<String> connectionHash() {
        return first("controlpath").filter(p -> p.matches("/[0-9a-f]{40}")).map(p -> p.substring(1));
    }

    private static final List<String> DEFAULT_KEYS = List.of("~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa");

    private Optional<String> first(String name) {
        return Optional.ofNullable(lines.get(name)).map(l -> l.get(0)).filter(v -> !v.isEmpty());
    }

    private Optional<String> named(String name) {
        return first(name).filter(v -> !v.equals("none"));
    }

    private int number(String name, int fallback) {
        try {
            return first(name).map(Integer::parseInt).orElse(fallback);
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    private Duration seconds(String name, Duration fallback) {
        int seconds = number(name, 0);
        return seconds > 0 ? Duration.ofSeconds(seconds) : fallback;
    }

    /** Returns the host key checking policy. Note that {@code ssh -G} prints yes and no as true and false. */
    private SshSettings.Strictness strictness(String address) {
        if (first("nohostauthenticationforlocalhost").equals(YES)
                && LOOPBACK.matcher(address).matches()) {
            return SshSettings.Strictness.OFF;
        }
        return switch (first("stricthostkeychecking").orElse("ask")) {
            case "accept-new" -> SshSettings.Strictness.ACCEPT_NEW;
            case "no", "off", "false" -> SshSettings.Strictness.OFF;
            default -> SshSettings.Strictness.STRICT;
        };
    }

    private Optional<Path> agent(SshConfigTokens tokens) {
        String value = first("identityagent").orElse("SSH_AUTH_SOCK");
        if (value.equals("none")) {
            return Optional.empty();
        }
        Optional<String> path = value.equals("SSH_AUTH_SOCK")
                ? local.variable("SSH_AUTH_SOCK")
                : value.matches("\\$[A-Za-z_][A-Za-z_0-9]*")
                        ? local.variable(value.substring(1))
                        : Optional.of(tokens.expand(value));
        return path.filter(p -> !p.isEmpty()).map(LocalPaths::of);
    }

    private List<Path> each(String name, List<String> fallback, SshConfigTokens tokens) {
        return lines.getOrDefault(name, fallback).stream()
                .filter(v -> !v.equals("none"))
                .map(v -> LocalPaths.of(tokens.expand(v)))
                .distinct()
                .toList();
    }

    /**
     * Splits a setting that lists several files. ssh prints paths with spaces unquoted, so each path is taken to be
     * the longest sequence of words that names an existing file.
     */
    private List<Path> files(String name, String fallback, SshConfigTokens tokens) {
        String[] words = first(name).orElse(fallback).split(" ", -1);
        List<Path> files = new ArrayList<>();
        for (int from = 0; from < words.length; ) {
            int end = from + 1;
            for (int to = words.length; to > from + 1; to--) {
                if (Files.isRegularFile(LocalPaths.of(tokens.expand(join(words, from, to))))) {
                    end = to;
                    break;
                }
            }
            String path = join(words, from, end);
            if (!path.isEmpty() && !path.equals("none")) {
                files.add(LocalPaths.of(tokens.expand(path)));
            }
            from = end;
        }
        return files;
    }

    private static String join(String[] words, int from, int to) {
        return String.join(" ", List.of(words).subList(from, to));
    }
}
