package dev.rappel.modules.account;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.util.Locale;
import java.util.Optional;

/** The arguments of {@code user} that control SSH key generation. */
public record SshKeyGenerationArguments(
        @Doc("Whether to generate an SSH key without a passphrase for the user. An existing key is kept.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean generateSshKey,

        @Doc("The type of a new key.") @DefaultValue("rsa") @ExampleValue("ed25519")
        Type sshKeyType,

        @Doc("The size of a new key in bits. Default: the `ssh-keygen` default for the key type.") @ExampleValue("4096")
        Optional<Integer> sshKeyBits,

        @Doc("The key file, relative to the home directory unless absolute. Default: `.ssh/id_TYPE`.")
        @ExampleValue(".ssh/id_deploy")
        Optional<String> sshKeyFile,

        @Doc("The comment of a new key. Default: the user name and host name.") @ExampleValue("deploy@example.com")
        Optional<String> sshKeyComment) {

    public SshKeyGenerationArguments {
        sshKeyFile.ifPresent(file -> UserArguments.checkPath("ssh_key_file", file.startsWith("/") ? file : "/" + file));
        if (sshKeyBits.filter(bits -> bits < 1).isPresent()) {
            throw new IllegalArgumentException("`ssh_key_bits` must be positive");
        }
    }

    /** The key file as configured: absolute, or relative to the home directory. */
    public String file() {
        return sshKeyFile.orElse(".ssh/id_" + sshKeyType.word());
    }

    public String in(String home) {
        return file().startsWith("/") ? file() : home + "/" + file();
    }

    /** The key types that every version of ssh-keygen supports. */
    enum Type {
        RSA,
        ECDSA,
        ED25519;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
