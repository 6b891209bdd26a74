# Prints the rules file of a profile. Run it in this directory: awk -f generate.awk compact.yaml
#   ## include FILE           inserts that file
#   ## copy NAME PAGE RANGE   repeats the first alert, ClustermgrQuorumDown, for another page
# Other lines that begin with ## are left out. Each entry of the list "anchors" moves to where it is first used.

{ convert($0) }

function convert(line,    word) {
  split(line, word, " ")
  if (line ~ /^## include /) {
    include(word[3])
  } else if (line ~ /^## copy /) {
    print_copy(word[3], word[4], word[5])
  } else if (line ~ /^##/) {
    return
  } else if (line == "anchors:" || in_anchors) {
    in_anchors = (line != "")
    read_anchor(line, word)
  } else {
    read_first_alert(line)
    print with_anchor(line)
  }
}

function include(file,    line, status) {
  while ((status = (getline line < file)) > 0) convert(line)
  if (status < 0) {
    print "cannot read " file > "/dev/stderr"
    exit 1
  }
}

function read_anchor(line, word) {
  if (line ~ /^- &/) {
    anchor_name = substr(word[2], 2)
    anchors[anchor_name] = substr(line, 3)
  } else if (line ~ /^ /) {
    anchors[anchor_name] = anchors[anchor_name] "\n" line
  }
}

function with_anchor(line,    name) {
  if (match(line, /\*[a-z_]+$/) && (name = substr(line, RSTART + 1)) in anchors) {
    line = substr(line, 1, RSTART - 1) anchors[name]
    delete anchors[name]
  }
  return line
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
