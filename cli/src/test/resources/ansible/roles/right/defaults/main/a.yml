shared: overridden
