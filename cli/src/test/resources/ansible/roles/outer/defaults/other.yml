shared: other defaults
