#!/usr/bin/python3
print("own")
