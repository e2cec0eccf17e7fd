args: {name: [curl], state: latest}
reply: |
  tool=zypper
  me=0
  <?xml version='1.0'?>
  <stream>
  <message type="info">Loading repository data...</message>
  <install-summary download-size="2048" space-usage-diff="4096" packages-to-change="2">
  <to-upgrade><solvable type="package" name="curl" edition="8.6.0-150600.4.9.1" arch="x86_64" edition-old="8.6.0-150600.4.6.1"/></to-upgrade>
  <to-install><solvable type="package" name="libnew1" edition="1.0-1.1" arch="x86_64"/></to-install>
  </install-summary>
  </stream>
  can be had
  <stream>
  <search-result version="0.0">
  <solvable-list>
  <solvable status="installed" name="curl" kind="package" edition="8.6.0-150600.4.6.1" arch="x86_64" repository="Main Update Repository"/>
  </solvable-list>
  </search-result>
  </stream>
undo: steps
acts:
  - kind: CHANGE
    subject: packages
    description: "curl 8.6.0-150600.4.6.1 → 8.6.0-150600.4.9.1\nlibnew1 1.0-1.1 (new)"
