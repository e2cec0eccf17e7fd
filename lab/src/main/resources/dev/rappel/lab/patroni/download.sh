# shellcheck shell=sh
# Downloads the packages that a lab host lacks for Patroni, as one archive. $1 the host's container, $2 the archive
set -e
mkdir -p "${2%/*}"
part=$(mktemp "$2.XXXXXX")
trap 'rm -f "$part"' EXIT
docker exec "$1" sh -ec '
  debs=$(mktemp -d) && chmod 755 "$debs" && mkdir "$debs/partial" && cd "$debs"
  apt-get -qq update >&2
  apt-get -qq --download-only --no-install-recommends -o Dir::Cache::archives="$debs" \
    install patroni python3-etcd postgresql >&2
  tar -c ./*.deb
  rm -rf "$debs"' >"$part"
mv "$part" "$2"
