package dev.rappel.lab.load;

/** An etcd user and its password. */
public record EtcdLogin(String user, String password) {
    /** Returns a description that omits the password. */
    @Override
    public String toString() {
        return "EtcdLogin[" + user + "]";
    }
}
