all_a: 1
file: all_a
