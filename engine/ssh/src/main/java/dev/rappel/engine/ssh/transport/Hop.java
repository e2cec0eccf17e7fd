package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** A host to log in to, or one of its jump hosts. */
record Hop(SshTarget target, SshSettings settings, Route route, boolean isJump, LocalUserAndHost local) {
    ConnectFailureExplainer explainer() {
        return new ConnectFailureExplainer(
                target.name(),
                settings,
                route.jump().map(jump -> jump.target().name()),
                target.arguments(),
                local.environment());
    }

    /** Returns a value that is equal for all hops that reach one account with the same credentials. */
    Object account() {
        return List.of(
                settings.where(),
                settings.jumps(),
                settings.proxyCommand(),
                settings.identityFiles(),
                settings.certificateFiles(),
                settings.agent(),
                target.arguments(),
                target.password());
    }

    /** Returns how long the host may take to greet. */
    Duration connectTimeout(Duration limit) {
        return Collections.min(List.of(target.timeout().orElse(settings.connectTimeout()), limit));
    }

    Hop with(SshSettings current) {
        return new Hop(target, current, route, isJump, local);
    }
}
