package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Keywords;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** Turns the settings of {@code ansible.cfg} that mean the same as a keyword into the outermost keywords of a play. */
final class ConfiguredKeywords {
    private ConfiguredKeywords() {}

    static Keywords of(AnsibleConfig config, SourceSpan span) {
        SequencedMap<String, Value> keywords = new LinkedHashMap<>();
        if (config.isTrue(AnsibleSetting.NO_LOG)) {
            keywords.put("no_log", new Value.Bool(true));
        }
        config.text(AnsibleSetting.TASK_TIMEOUT)
                .ifPresent(seconds -> keywords.put("timeout", new Value.Text(seconds.strip())));
        config.text(AnsibleSetting.EXECUTABLE)
                .filter(shell -> !shell.equals("/bin/sh"))
                .ifPresent(shell -> keywords.put(
                        "module_defaults", mapping("shell", mapping("executable", new Value.Text(shell)))));
        return Keywords.NONE.with((YamlNode.Mapping) YamlNodes.of(new Value.MapValue(keywords), span));
    }

    private static Value mapping(String key, Value value) {
        return new Value.MapValue(new LinkedHashMap<>(Map.of(key, value)));
    }
}
