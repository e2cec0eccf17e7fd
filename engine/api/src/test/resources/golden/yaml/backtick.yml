cmd: `ls`
