# shellcheck shell=sh
# Applies the traits $2… as part of the first-boot script, which sets user. See HostTrait.
# $1 the directory for the programs that a minimal host lacks
hidden=$1
shift

sshd_settings() { printf '%s\n' "$@" >"/etc/ssh/sshd_config.d/10-$trait.conf"; }

# Runs the command line $1 early in each boot.
at_boot() {
  printf '%s\n' '[Unit]' DefaultDependencies=no 'Before=local-fs.target sysinit.target systemd-journal-flush.service' \
    '[Service]' Type=oneshot RemainAfterExit=yes "ExecStart=/bin/sh -ec '$1'" >"/etc/systemd/system/$trait.service"
  mkdir -p /etc/systemd/system/sysinit.target.wants
  ln -s "../$trait.service" /etc/systemd/system/sysinit.target.wants
}

# Keeps the packages that the manual lists, and what a boot or a login needs.
hide_programs() {
  dpkg-query -L coreutils findutils grep sed util-linux mount dash bash systemd systemd-sysv openssh-server sudo \
    dbus-daemon libpam-modules-bin | sed -n 's,^\(/usr\)\?\(/s\?bin/\),/usr\2,p' >required
  find /usr/bin /usr/sbin -xtype f | grep -vxF -f required | grep -vE '/(sh|fish|nologin|ldconfig|rappel-.*)$' >optional
  mkdir "$hidden"
  # Some names exist in both directories.
  xargs cp -fpL --backup=numbered -t "$hidden" <optional
  xargs rm <optional
  # The firewall of a host behind the jump host still needs nft.
  sed "s,/usr/sbin/nft,$hidden/nft," /lib/systemd/system/nftables.service >/etc/systemd/system/nftables.service
  hash -r
}

for trait; do
  case $trait in
  no-forwarding)
    sed -i /^Subsystem/d /etc/ssh/sshd_config
    sshd_settings 'DisableForwarding yes' 'AllowTcpForwarding no'
    ;;
  sshd-cis)
    echo 'Authorized use only.' >/etc/issue.net
    sshd_settings 'Banner /etc/issue.net' 'ClientAliveInterval 15' 'ClientAliveCountMax 3' 'MaxAuthTries 4' \
      'MaxStartups 10:30:60' 'MaxSessions 10' 'LogLevel VERBOSE'
    ;;
  fips)
    sshd_settings 'Ciphers aes256-gcm@openssh.com,aes256-ctr' 'MACs hmac-sha2-512' 'RekeyLimit 16M 1h' \
      'HostKeyAlgorithms ecdsa-sha2-nistp256,rsa-sha2-512' 'KexAlgorithms ecdh-sha2-nistp384,diffie-hellman-group16-sha512'
    ;;
  max-sessions) sshd_settings 'MaxSessions 2' ;;
  sudo-cis)
    echo 'Defaults use_pty, logfile=/var/log/sudo.log, secure_path="/sbin:/bin:/usr/sbin:/usr/bin"' >/etc/sudoers.d/cis
    chmod 440 /etc/sudoers.d/cis
    ;;
  umask) echo 'session optional pam_umask.so nousergroups umask=077' | tee -a /etc/pam.d/common-session* >/dev/null ;;
  hidepid) at_boot 'mount -o remount,hidepid=2 /proc' ;;
  kill-processes) echo KillUserProcesses=yes >>/etc/systemd/logind.conf ;;
  no-home)
    install -D -m 644 authorized_keys "/etc/ssh/keys/${user:?}"
    usermod --home /home/none "$user"
    sshd_settings 'AuthorizedKeysFile /etc/ssh/keys/%u .ssh/authorized_keys'
    ;;
  noexec-var) at_boot 'mount --rbind /var /var; mount -o remount,bind,noexec,nodev /var' ;;
  minimal) hide_programs ;;
  *) echo "unknown trait: $trait" >&2 && exit 1 ;;
  esac
done
