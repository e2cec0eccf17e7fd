a: | text
  more
