cmd: & x
