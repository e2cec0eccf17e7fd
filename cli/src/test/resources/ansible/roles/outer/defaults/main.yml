shared: outer
