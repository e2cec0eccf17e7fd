# Prints part of a file in Base64. $1 the file, $2 the first block of 512 bytes, $3 the number of blocks
dd if="$1" bs=512 skip="$2" count="$3" 2>/dev/null | base64 -w0
