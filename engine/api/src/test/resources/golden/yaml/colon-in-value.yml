msg: error: no space
