gv: 1
set_in: file
