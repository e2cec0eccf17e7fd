a: !x!y z
