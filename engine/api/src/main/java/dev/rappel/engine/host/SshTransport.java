package dev.rappel.engine.host;

/** Which client logs in to a host and its jump hosts: the values of {@value #VARIABLE}. */
public enum SshTransport {
    /** The built-in client, or the installed {@code ssh} where that one cannot log in. */
    AUTO,
    /** Only the built-in client. */
    SSHJ,
    /** Only the installed {@code ssh}. */
    SSH;

    public static final String VARIABLE = "rappel_ssh_transport";
}
