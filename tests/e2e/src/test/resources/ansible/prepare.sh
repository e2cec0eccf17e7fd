# shellcheck shell=sh
# Installs what Ansible needs on a host.
set -e
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq -y python3 python3-apt python3-debian
# The roles install only from their own repository, and each of Ansible's package tasks would read Debian's whole index.
: >/etc/apt/sources.list
rm -rf /etc/apt/sources.list.d/*
apt-get update -qq
