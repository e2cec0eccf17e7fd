order: b
dict_test: {c: 3}
