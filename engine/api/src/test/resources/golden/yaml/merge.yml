base: &b {x: 1}
host:
  <<: *b
