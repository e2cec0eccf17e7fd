# shellcheck shell=sh
# Runs the twin's etcdctl. Standard input holds USER:PASSWORD or nothing, which keeps the password off command lines.
# Arguments: the endpoints, then etcdctl's own, which take precedence.
set -eu
tools=/opt/rappel-twin endpoints=$1 login=$(cat)
shift

# Some etcdctl versions reject an option that is set by both flag and variable.
given=" $* "
preset() {
    case $given in *" $1 "* | *" $1="*) ;; *) export "$2=$3" ;; esac
}
preset --endpoints ETCDCTL_ENDPOINTS "$endpoints"
[ -z "$login" ] || preset --user ETCDCTL_USER "$login"
case $endpoints in https:*)
    preset --cacert ETCDCTL_CACERT $tools/ca.pem
    preset --cert ETCDCTL_CERT $tools/client.pem
    preset --key ETCDCTL_KEY $tools/client-key.pem
    ;;
esac
exec $tools/etcdctl "$@"
