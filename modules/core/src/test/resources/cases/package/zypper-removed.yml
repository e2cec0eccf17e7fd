args: {name: [telnet], state: absent}
reply: |
  tool=zypper
  me=0
  <stream><install-summary packages-to-change="1"><to-remove><solvable type="package" name="telnet" edition="1.2-167" arch="x86_64"/></to-remove></install-summary></stream>
  can be had
  <stream><search-result><solvable-list>
  <solvable status="installed" name="telnet" kind="package" edition="1.2-167" arch="x86_64" repository="(System Packages)"/>
  </solvable-list></search-result></stream>
undo: impossible
acts:
  - {kind: REMOVE, subject: packages, description: telnet 1.2-167}
