args: {name: [curl], state: latest}
reply: |
  tool=apt
  me=0
  Inst curl [7.88.1-10] (7.88.1-10+deb12u5 Debian-Security:12/stable-security [amd64]) []
  Inst libcurl4 [7.88.1-10] (7.88.1-10+deb12u5 Debian-Security:12/stable-security [amd64])
  Inst libnew1 (1.0-1 Debian:12.5/stable [amd64])
  Conf libcurl4 (7.88.1-10+deb12u5 Debian-Security:12/stable-security [amd64])
  can be had
        curl | 7.88.1-10+deb12u5 | http://deb.debian.org/debian-security bookworm-security/main amd64 Packages
        curl |  7.88.1-10 | http://deb.debian.org/debian bookworm/main amd64 Packages
    libcurl4 |  7.88.1-10 | http://deb.debian.org/debian bookworm/main amd64 Packages
undo: steps
acts:
  - kind: CHANGE
    subject: packages
    description: "curl 7.88.1-10 → 7.88.1-10+deb12u5\nlibcurl4 7.88.1-10 → 7.88.1-10+deb12u5\nlibnew1 1.0-1 (new)"
