a: !%zz b
