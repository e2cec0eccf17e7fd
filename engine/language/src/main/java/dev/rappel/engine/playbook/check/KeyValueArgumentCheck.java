package dev.rappel.engine.playbook.check;

import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Detects Ansible's {@code a=1 b=2} argument syntax in a module's free-form string. */
public final class KeyValueArgumentCheck {
    private static final Pattern KEYS = Pattern.compile("(?:^|\\s)([A-Za-z_][A-Za-z0-9_]*)=");
    private static final Pattern QUOTED = Pattern.compile("'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.", Pattern.DOTALL);

    private KeyValueArgumentCheck() {}

    /** Returns the keys in {@code a=1 b=2}. */
    static List<String> keys(String text) {
        return KEYS.matcher(text).results().map(r -> r.group(1)).toList();
    }

    /**
     * Reports an argument that Ansible would extract from the string, as in {@code make
     * creates=/a}, but Rappel would pass to the command. Quoted text is ignored, as in Ansible.
     *
     * @param name the module name as written
     */
    public static Optional<Diagnostic> argument(ModuleSpec<?> module, YamlNode.Scalar name, YamlNode.Scalar text) {
        String open = QUOTED.matcher(text.text()).replaceAll(m -> "-".repeat(m.end() - m.start()));
        List<MatchResult> found = KEYS.matcher(open)
                .results()
                .filter(m -> module.argument(m.group(1)).isPresent()
                        || AnsibleArguments.isReserved(module.name(), m.group(1)))
                .toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        MatchResult first = found.getFirst();
        return Optional.of(Diagnostic.error(
                        ModuleUseErrorCode.KEY_VALUE_ARGUMENTS,
                        "`" + first.group(1) + "` would be passed to the command, not to `" + name + "`",
                        EmbeddedPosition.of(text).span(first.start(1), first.end()))
                .help("write the arguments of `" + name + "` as a mapping, with the command under `"
                        + module.freeForm().orElseThrow() + "`")
                .help("if it belongs to the command itself, put it in quotes"));
    }
}
