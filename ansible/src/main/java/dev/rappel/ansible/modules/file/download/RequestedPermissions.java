package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.ansible.ModeExpression;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.PathChangeSteps;
import java.util.Optional;

/** The owner, group and mode arguments of Ansible's modules that download or extract files. */
public record RequestedPermissions(
        @Doc("The owner.") @ExampleValue("root") Optional<String> owner,

        @Doc("The group.") @ExampleValue("app") Optional<String> group,

        @Doc("The octal or symbolic mode.") @ExampleValue("\"0640\"")
        Optional<String> mode,

        @Doc("Has no effect: files are always replaced atomically.") @DefaultValue("false")
        boolean unsafeWrites) {

    /** The umask of Rappel's scripts. */
    private static final int UMASK = 022;

    public RequestedPermissions {
        owner = owner.filter(name -> !name.isEmpty());
        group = group.filter(name -> !name.isEmpty());
        new FileOwnership(owner, group, Optional.empty());
        mode.ifPresent(ModeExpression::new);
    }

    /** The owner and group, for the host to resolve. */
    FileOwnership accounts() {
        return new FileOwnership(owner, group, Optional.empty());
    }

    /** Returns the bits that an entry has after chmod. */
    public int modeFor(int bits, boolean directory) {
        return mode.map(text -> new ModeExpression(text).apply(bits, directory, UMASK))
                .orElse(bits);
    }

    /** Returns the mode as an argument of chmod; an empty string if there is none. */
    public String chmodArgument() {
        return mode.map(text -> text.matches("\\d.*") ? PathChangeSteps.octal(modeFor(0, false)) : text)
                .orElse("");
    }
}
