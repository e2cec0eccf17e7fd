version: 1.2
probe:
  status: 200
