. /opt/orrery/lesson.sh
# Prints the first mistake in the file.
mistake() {
  awk '{ sub(/#.*/, ""); sub(/\r/, "") }
    /[^ \t]\{/ && !/\{\{/ { glued = NR }
    /\{/ { name[++depth] = $1; if (depth == 1 && $1 ~ /^\.(:53)?$/) main = 1 }
    depth == 2 && name[2] == "hosts" && $1 == "fallthrough" { passes = 1 }
    /192\.0\.2\.25|ledger/ && !/\{/ { entry = $1 " " $2; zone = name[1]; plugin = name[depth]; level = depth }
    /\}/ { depth-- }
    END {
      sub(/\.?(:53)?$/, "", zone); sub(/\.$/, "", entry)
      if (entry == "") print "The file Corefile has no line for ledger.corp.example yet. Add the block, and save the file"
      else if (depth != 0) print "The braces in Corefile do not match. Each { needs its own }"
      else if (glued) print "Line " glued " of Corefile needs a space before its {"
      else if (!main) print "Corefile has lost the block .:53, which answers for Services. Save it from the ConfigMap again"
      else if (entry != "192.0.2.25 ledger.corp.example") print "Corefile has the line \"" entry "\". Write 192.0.2.25 first, and then ledger.corp.example"
      else if (plugin != "hosts") print "The line for ledger.corp.example is not inside hosts { }"
      else if (level != 2) print "The new block is inside another block. Put it after the last } of the file"
      else if (zone == "" && !passes) print "hosts is inside .:53, where it would take the names of Services too. Give it a block of its own"
      else if (zone !~ /^(((ledger\.)?corp\.)?example)?$/) print "The new block is for the zone " zone ". The name is in the zone corp.example"
    }' /root/Corefile
}
has_block() {
  local sentence
  sentence=$(mistake) || found 'There is no file Corefile in /root' || return
  [ -z "$sentence" ] || found "$sentence"
}
check 'The file Corefile gives the name its address' has_block
