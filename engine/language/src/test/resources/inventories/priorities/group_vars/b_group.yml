w: from the file of b
