a: 'it's here'
b: 'x
