args: {}
reply: |
  hostname=h1
  os=debian
  os_like=
  os_codename=bookworm
  os_version=12
  os_name=Debian GNU/Linux 12 (bookworm)
  kernel=6.1.0-18-amd64
  arch=x86_64
  cpus=4
  memory=2048
  systemd=252
  virtualization=none
  user=root
  boot_id=0a1b
  clock=1700000000
none: nothing to do
facts: host.hostname = h1, host.os = debian, host.os_family = Debian, host.os_codename = bookworm, host.os_name = Debian GNU/Linux 12 (bookworm), host.os_version = 12, host.kernel = 6.1.0-18-amd64, host.arch = x86_64, host.cpus = 4, host.memory = 2048 KiB, host.systemd = 252, host.virtualization = none, host.user = root, host.boot_id = 0a1b, host.clock = 1700000000
