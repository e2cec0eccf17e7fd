package dev.rappel.lab.host;

/**
 * A host to create in a lab.
 *
 * @param name the host name: letters, digits and dashes, unique within the lab
 * @param options the host's configuration
 */
public record HostSpec(String name, HostOptions options) {
    /** Returns a spec with {@link HostOptions#standard()}. */
    public static HostSpec standard(String name) {
        return new HostSpec(name, HostOptions.standard());
    }
}
