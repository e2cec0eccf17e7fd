shared: right
