package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.etcd.format.config.BootstrapFile;

/** Where a new member's binaries and configuration are installed. */
public record MemberLayout(
        @Doc("The directory for the binaries.")
        @DefaultFromVariable("etcd_bin_dir")
        @DefaultValue("/usr/local/bin")
        @ExampleValue("/opt/bin")
        String binDir,

        @Doc("The directory for the options, and for the certificates in its subdirectory `pki`.")
        @DefaultFromVariable("etcd_config_dir")
        @DefaultValue("/etc/etcd")
        @ExampleValue("/opt/etcd/conf")
        String configDir) {
    static final String UNIT_DIRECTORY = "/etc/systemd/system";

    /** An absolute path that needs no quoting in a unit. */
    static final String PLAIN_PATH = "(/[\\w@+-][\\w.@+-]*)+";

    public MemberLayout {
        binDir = validated("bin_dir", binDir);
        configDir = validated("config_dir", configDir);
    }

    private static String validated(String argument, String path) {
        if (!path.matches(PLAIN_PATH + "/?")) {
            throw new IllegalArgumentException(
                    "`" + argument + "` must be an absolute path without spaces or special characters");
        }
        return path.replaceFirst("/$", "");
    }

    String binary(String name) {
        return binDir + "/" + name;
    }

    String environmentFile() {
        return configDir + "/etcd.env";
    }

    String bootstrapFile() {
        return configDir + "/" + BootstrapFile.NAME;
    }

    String pkiDir() {
        return configDir + "/pki";
    }

    String pkiFile(String name) {
        return pkiDir() + "/" + name;
    }
}
