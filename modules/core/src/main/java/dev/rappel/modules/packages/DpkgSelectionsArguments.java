package dev.rappel.modules.packages;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.Locale;

/** Arguments of {@code dpkg_selections}. */
public record DpkgSelectionsArguments(
        @Doc("The package, which dpkg must know.") @ExampleValue("etcd-server")
        String name,

        @Doc("`hold` keeps the installed version, and `install` releases it.") @ExampleValue("hold")
        Selection selection) {
    public DpkgSelectionsArguments {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9+._:-]*")) {
            throw new IllegalArgumentException("`" + name + "` is not a valid package name");
        }
    }

    /** The selection states of dpkg(1). */
    public enum Selection {
        INSTALL,
        HOLD,
        DEINSTALL,
        PURGE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
