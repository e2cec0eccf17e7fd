glob: * /x
