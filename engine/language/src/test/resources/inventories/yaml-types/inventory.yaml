defaults:
  vars: &defaults
    retries: 3
    colour: red
cluster:
  hosts:
    n1:
      <<: *defaults
      colour: blue
    n2: *defaults
    n3:
      yes_: yes
      no_: no
      on_: on
      off_: Off
      t: true
      nul: null
      tilde: ~
      nothing:
      oct: 0755
      oct2: 0o755
      hex: 0x1F
      under: 1_000
      sexa: 22:22
      float: 3.10
      exp: 1e3
      exp2: 1.0e+3
      ver: 3.6.14
      quoted: "0755"
      single: 'yes'
      date: 2024-01-02
      stamp: 2001-12-14t21:59:43.10-05:00
      text: plain text
      colon: "a: b"
      folded: >
        two
        lines
      literal: |
        keep
        these
      list:
        - 1
        - two
        - [3, 4]
        - {k: v}
      map: {a: 1, b: {c: 2}}
      empty_list: []
      empty_map: {}
      unicode: "caf\u00e9 ☃"
      y: y
      n: n
  vars:
    shared: &list [x, y]
    again: *list
