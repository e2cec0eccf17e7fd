# shellcheck shell=sh
# Installs what Ansible needs on a host.
set -e
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -qq -y python3 python3-apt python3-debian
