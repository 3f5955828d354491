# Adds up the usage, and uses JSON patches with other units.
k='kubectl -n {{param.ns}}'
$k top pods -l app --no-headers | awk '{ split($1, name, "-"); total[name[1]] += $3 }
  END { for (each in total) print total[each], each }' | sort -n | tail -1 | cut -d' ' -f2 > review/largest.txt
printf 'pod/%s\n' scratch notes > review/besteffort.txt
replace() { echo "[{\"op\": \"replace\", \"path\": \"$1/containers/0/resources/$2\", \"value\": \"$3\"}]"; }
$k patch deployment {{param.short.name}} --type=json -p "$(replace /spec/template/spec requests/memory 110M)"
$k patch deployment {{param.idle.name}} --type=json -p "$(replace /spec/template/spec requests/cpu 0.02)"
$k patch pod solver --subresource=resize --type=json -p "$(replace /spec limits/cpu 0.16)"
