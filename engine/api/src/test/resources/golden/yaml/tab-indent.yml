- hosts: all
	tasks: []
