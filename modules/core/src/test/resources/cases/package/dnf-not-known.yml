args: {name: [nope]}
status: 1
reply: |
  tool=dnf
  me=0
  No match for argument: nope
  Error: Unable to find a match: nope
err: |
  No match for argument: nope
  Error: Unable to find a match: nope
fails: "cannot plan the package changes: Unable to find a match: nope"
