name:x
