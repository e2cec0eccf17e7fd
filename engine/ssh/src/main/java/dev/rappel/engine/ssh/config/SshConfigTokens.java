package dev.rappel.engine.ssh.config;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands tokens such as {@code %h}, as well as {@code ~} and {@code ${NAME}}, as ssh does (ssh_config(5), "Tokens").
 *
 * @param hash the value of {@code %C}, obtained from ssh because its computation varies between versions
 * @param jump the last {@code ProxyJump} host; empty if there is none
 */
record SshConfigTokens(
        LocalUserAndHost local,
        String alias,
        String address,
        int port,
        String user,
        Optional<String> hostKeyAlias,
        Optional<String> hash,
        String jump) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    /** Returns a copy with the given jump host. */
    SshConfigTokens through(String last) {
        return new SshConfigTokens(local, alias, address, port, user, hostKeyAlias, hash, last);
    }

    /** Expands a path, or an argument of a command that runs without a shell. */
    String expand(String text) {
        return expand(text, Map.of());
    }

    /**
     * @param additional values of additional tokens
     */
    String expand(String text, Map<Character, String> additional) {
        String filled = replace(local.withHome(text), additional);
        Matcher variable = VARIABLE.matcher(filled);
        return variable.replaceAll(
                found -> Matcher.quoteReplacement(local.variable(found.group(1)).orElse(found.group())));
    }

    /** Expands only the {@code %} tokens in a shell command. The shell expands {@code ~} and variables. */
    String command(String text) {
        return replace(text, Map.of());
    }

    private String replace(String text, Map<Character, String> additional) {
        StringBuilder filled = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c != '%' || i + 1 == text.length()) {
                filled.append(c);
                continue;
            }
            char token = text.charAt(++i);
            String value = additional.get(token);
            filled.append(value == null ? value(token) : value);
        }
        return filled.toString();
    }

    private String value(char token) {
        return switch (token) {
            case '%' -> "%";
            case 'C' -> hash.orElse("%C");
            case 'd' -> local.home().toString();
            case 'h' -> address;
            case 'i' -> local.userId();
            case 'j' -> jump;
            case 'k' -> hostKeyAlias.orElse(alias);
            case 'l' -> local.machine();
            case 'L' -> local.machine().split("\\.", 2)[0];
            case 'n' -> alias;
            case 'p' -> Integer.toString(port);
            case 'r' -> user;
            case 'u' -> local.user();
            default -> "%" + token;
        };
    }
}
