- hosts: all
  tasks:
  	- debug:
