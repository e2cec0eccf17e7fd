last: a/c
