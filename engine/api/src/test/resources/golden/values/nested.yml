name: x
probe:
  url: u
  stauts: 1
