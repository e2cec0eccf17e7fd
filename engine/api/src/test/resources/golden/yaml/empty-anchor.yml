hosts: &eu
name: x
