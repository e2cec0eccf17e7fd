glob: *.log
