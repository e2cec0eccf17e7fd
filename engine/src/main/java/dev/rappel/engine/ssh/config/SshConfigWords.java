package dev.rappel.engine.ssh.config;

import java.util.ArrayList;
import java.util.List;

/** Splits a command from the ssh configuration into arguments at unquoted whitespace. */
final class SshConfigWords {
    private SshConfigWords() {}

    /** Splits a line into arguments. Returns an empty list if a quote is unterminated. */
    static List<String> of(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        boolean open = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else {
                    word.append(c);
                }
            } else if (c == '"' || c == '\'') {
                quote = c;
                open = true;
            } else if (c == ' ' || c == '\t') {
                if (open || !word.isEmpty()) {
                    words.add(word.toString());
                }
                word.setLength(0);
                open = false;
            } else {
                word.append(c);
            }
        }
        if (open || !word.isEmpty()) {
            words.add(word.toString());
        }
        return quote == 0 ? words : List.of();
    }
}
