package dev.rappel.modules.file.path;

import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.ResultBuilder;
import java.util.List;

/** The result fields with which Ansible's {@code stat} and {@code find} describe a mode. */
public final class ModeFields {
    /** The fields of the twelve bits, highest first. Ansible has none for the sticky bit. */
    private static final List<String> NAMES =
            List.of("isuid", "isgid", "", "rusr", "wusr", "xusr", "rgrp", "wgrp", "xgrp", "roth", "woth", "xoth");

    private ModeFields() {}

    public static void put(ResultBuilder result, int mode) {
        result.put("mode", FileMode.octal(mode));
        for (int i = 0; i < NAMES.size(); i++) {
            if (!NAMES.get(i).isEmpty()) {
                result.put(NAMES.get(i), (mode & (04000 >> i)) != 0);
            }
        }
    }
}
