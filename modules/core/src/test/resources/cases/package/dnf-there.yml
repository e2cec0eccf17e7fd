args: {name: [bash], state: latest}
reply: |
  tool=dnf
  me=0
  Dependencies resolved.
  Nothing to do.
  Complete!
  can be had
none: nothing to do
