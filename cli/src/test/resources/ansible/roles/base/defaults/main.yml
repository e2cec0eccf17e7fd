shared: base
