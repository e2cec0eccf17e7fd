package dev.rappel.e2e.etcd.starts;

/**
 * A play that a start check must block. The scripts run on etcd1, with the functions of {@code member.sh}.
 *
 * @param fault a script that prepares the host
 * @param harm a script that succeeds if the member has suffered what the check prevents
 */
record HarmfulStart(String check, String situation, String fault, Play play, String harm) {
    @Override
    public String toString() {
        return check + ": " + situation;
    }
}
