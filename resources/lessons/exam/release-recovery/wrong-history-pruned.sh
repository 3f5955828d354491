# The rollback drops the first revision.
set -e
n='-n {{param.ns}}'
helm get manifest bulletin $n | awk '$1=="image:" {gsub(/"/,"",$2); print $2}' | head -1 > failed-image.txt
helm get values bulletin $n --revision {{param.target.revision}} -o yaml > good-values.yaml
back() { helm rollback bulletin {{param.target.revision}} $n --wait; }
finder() { helm upgrade finder orrery/httpd $n --reuse-values --set {{param.fault.fix}} "$@"; }
almanac() { helm rollback almanac 1 $n; }
helm rollback bulletin {{param.target.revision}} $n --history-max 4; finder; almanac
