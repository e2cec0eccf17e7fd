args: {name: [nope]}
status: 104
reply: |
  tool=zypper
  me=0
  <?xml version='1.0'?>
  <stream>
  <message type="error">No provider of &apos;nope&apos; found.</message>
  </stream>
fails: "cannot plan the package changes: No provider of 'nope' found."
