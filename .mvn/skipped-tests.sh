# Prints how many tests were skipped and why, from the reports under $1 that are newer than the file $2.
find "$1" -name src -prune -o -path '*/target/*-reports/TEST-*.xml' -newer "$2" -exec grep -h '^ *<skipped' {} + |
  sed -e 's/.* message="\([^"]*\)".*/\1/' -e 's/.*Assumption failed: //' -e 's/^ *<skipped.*/no reason given/' \
    -e "s/&apos;/'/g" -e 's/&quot;/"/g' -e 's/&lt;/</g' -e 's/&gt;/>/g' -e 's/&amp;/\&/g' |
  sort | uniq -c | sort -rn |
  awk '{ total += $1; reasons = reasons "\n" $0 } END { if (total) print "Skipped tests: " total reasons }'
