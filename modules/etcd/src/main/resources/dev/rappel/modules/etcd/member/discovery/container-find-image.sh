# shellcheck shell=sh
# Fails if the registry says that it has no image $2. The engine $1 may have credentials, mirrors and a proxy that this
# query lacks, so after any other error the pull has to decide.
error=$(timeout 20 "$1" manifest inspect "$2" 2>&1 > /dev/null < /dev/null) && exit 0
case $error in *'no such manifest'* | *'manifest unknown'*) ;; *) exit 0 ;; esac
# Without this option, Docker skips a registry that has no TLS, and reports the image as missing.
timeout 20 "$1" manifest inspect --insecure "$2" > /dev/null 2>&1 < /dev/null && exit 0
printf '%s\n' "$error" | tail -n 1
exit 3
