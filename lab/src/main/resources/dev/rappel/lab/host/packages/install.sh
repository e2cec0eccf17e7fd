# shellcheck shell=sh
# Installs the archive of packages on standard input.
set -e
debs=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$debs"' EXIT
tar -x -C "$debs"
# Unlike dpkg, apt-get orders the packages by their pre-dependencies.
DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-confold -o APT::Sandbox::User=root \
  --no-install-recommends install "$debs"/*.deb
