args: {name: [nope]}
status: 100
reply: |
  tool=apt
  me=0
err: |
  E: Unable to locate package nope
fails: "cannot plan the package changes: Unable to locate package nope"
