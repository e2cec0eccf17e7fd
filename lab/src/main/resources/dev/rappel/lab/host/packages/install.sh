# shellcheck shell=sh
# Installs the archive of packages on standard input.
set -e
# /tmp is full on a hardened host.
export TMPDIR=/var/tmp
debs=$(mktemp -d)
trap 'rm -rf "$debs"' EXIT
tar -x -C "$debs"
# Unlike dpkg, apt-get orders the packages by their pre-dependencies.
DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-confold -o APT::Sandbox::User=root \
  --no-install-recommends install "$debs"/*.deb
