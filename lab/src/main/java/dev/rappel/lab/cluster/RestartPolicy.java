package dev.rappel.lab.cluster;

/** The {@code Restart=} setting of the etcd unit. */
public enum RestartPolicy {
    /**
     * Uses the default of the {@link ConfigStyle}, which is {@code on-abnormal} for Debian, {@code always} for
     * kubespray and etcd's own unit, and {@code on-failure} otherwise.
     */
    OF_STYLE,
    ALWAYS,
    ON_FAILURE;

    String word(ConfigStyle style) {
        return switch (this) {
            case ALWAYS -> "always";
            case ON_FAILURE -> "on-failure";
            case OF_STYLE ->
                switch (style) {
                    case FLAGS, FILE, WRAPPER, PODMAN -> "on-failure";
                    case DEBIAN -> "on-abnormal";
                    case ENV, DROPIN, KUBEADM, DOCKER -> "always";
                };
        };
    }
}
