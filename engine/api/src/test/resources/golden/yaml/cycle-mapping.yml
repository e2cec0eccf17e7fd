a: &a
  b: &b {c: *a, d: *b}
