# shellcheck shell=sh
# Prints what a request depends on, as NAME=value lines. $1: `creates`; $2: `removes`; $3: `dest`; each may be empty.
if [ -n "$1" ] && [ -e "$1" ]; then echo created=yes; fi
if [ -n "$2" ] && [ ! -e "$2" ]; then echo removed=yes; fi
if [ -f "$3" ]; then date -u -r "$3" '+modified=%a, %d %b %Y %H:%M:%S GMT'; fi
printf '%s\n' "http_proxy=${http_proxy-${HTTP_PROXY-}}" "https_proxy=${https_proxy-${HTTPS_PROXY-}}" \
  "no_proxy=${no_proxy-${NO_PROXY-}}"
netrc=${NETRC:-${HOME-}/.netrc}
if [ -r "$netrc" ]; then printf 'netrc=%s\n' "$netrc"; fi
for bundle in "${SSL_CERT_FILE-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt \
  /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
  if [ -s "$bundle" ]; then
    printf 'bundle=%s\n' "$bundle"
    break
  fi
done
