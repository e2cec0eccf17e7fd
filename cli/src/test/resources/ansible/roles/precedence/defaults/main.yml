p00: defaults
p01: defaults
