# shellcheck shell=sh
# Deletes the nftables tables that the holds of killed runs have left.
command -v nft >/dev/null || exit 0
nft list tables 2>/dev/null | while read -r _ family name; do
  case $name in rappel_hold_*) nft delete table "$family" "$name" ;; esac
done
