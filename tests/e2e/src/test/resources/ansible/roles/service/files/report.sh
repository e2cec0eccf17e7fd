#!/bin/sh
echo "$1 $GREETING $PWD" > script.txt
