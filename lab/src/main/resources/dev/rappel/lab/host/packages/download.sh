# shellcheck shell=sh
# Downloads packages and the dependencies that a lab host lacks, as one archive.
# $1 the host's container, $2 the archive, then the packages
set -e
container=$1 archive=$2
shift 2
mkdir -p "${archive%/*}"
part=$(mktemp "$archive.XXXXXX")
trap 'rm -f "$part"' EXIT
# /tmp is full on a hardened host.
docker exec --env TMPDIR=/var/tmp "$container" sh -ec '
  debs=$(mktemp -d) && chmod 755 "$debs" && mkdir "$debs/partial" && cd "$debs"
  apt-get -qq update >&2
  apt-get -qq --download-only --no-install-recommends -o Dir::Cache::archives="$debs" install "$@" >&2
  tar -c ./*.deb
  rm -rf "$debs"' sh "$@" >"$part"
mv "$part" "$archive"
