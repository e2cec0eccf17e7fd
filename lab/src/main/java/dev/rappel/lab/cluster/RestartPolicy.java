package dev.rappel.lab.cluster;

/** The unit's {@code Restart=}. */
public enum RestartPolicy {
    /**
     * The style's default: {@code on-abnormal} for Debian, {@code always} for kubespray and etcd's
     * own unit, otherwise {@code on-failure}.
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
                    case FLAGS, FILE, WRAPPER -> "on-failure";
                    case DEBIAN -> "on-abnormal";
                    case ENV, DROPIN, KUBEADM -> "always";
                };
        };
    }
}
