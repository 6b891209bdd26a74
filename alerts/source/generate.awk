# Prints the rules file: awk -f generate.awk rules.yaml
#   ## copy NAME PAGE RANGE   repeats the first alert, ClustermgrQuorumDown, for another page
# Other lines that begin with ## are left out.

/^## copy / { print_copy($3, $4, $5) }

!/^##/ {
  read_first_alert($0)
  print
}

function read_first_alert(line) {
  if (line == "  - alert: ClustermgrQuorumDown") in_first_alert = 1
  if (line ~ /^    annotations:/) in_first_alert = 0
  if (in_first_alert) first_alert = first_alert line "\n"
}

function print_copy(name, page, range,    rule) {
  rule = first_alert
  gsub(/QuorumDown/, name, rule)
  gsub(/quorum_down/, page, rule)
  gsub(/\[15m\]/, "[" range "]", rule)
  print rule "    annotations: *page\n"
}
