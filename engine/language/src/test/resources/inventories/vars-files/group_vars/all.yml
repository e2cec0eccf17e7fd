who: all_file
file_all: 1
inline_web: overridden by all's file
list_test: [1, 2]
