of_host: one
