. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
cd /root/evidence
# Blank lines and the prefix of kubectl logs --prefix do not count.
answer() { sed -E 's/^\[pod[^]]*\] //; s/^pod\///; s/ +$//; /^$/d' $1; }
is() { [ "$(answer $1)" = "$2" ] || found "$1 is missing, or holds something else"; }
same_lines() { [ "$(answer $1 | sort)" = "$(sort /opt/orrery/$1)" ]; }
stamped() { [ "$(answer tail.log | sed -En 's/^[0-9-]{10}T[0-9:.]+Z //p')" = "$(cat /opt/orrery/tail.log)" ]; }
last_lines() { stamped && [ "$(answer tail.log | wc -l)" = {{param.lines}} ]; }
{{#hard}}
refused() { saying 'The lines of users.txt are: \(rtrimstr("\n") | words)' prints '^ada,dev,gus$' users; }
users() { answer users.txt | tr -d '"' | sort | paste -sd,; }
{{/hard}}
untouched() {
  local object
  for object in statefulset/intake job/settle pod/reports; do unchanged $object .metadata.uid $ns || return; done
}
check 'pod.txt names the pod that rejected {{param.order.id}}' is pod.txt {{param.order.pod}}
check 'tail.log has the last {{param.lines}} lines, with timestamps' last_lines
check 'job.log is the log of the pod that exited with {{param.exit.code}}' same_lines job.log
check 'blocked.log is the log of the container that holds up reports' same_lines blocked.log
{{#hard}}
check 'users.txt lists each refused user once' refused
{{/hard}}
guard 'The workloads were not replaced' untouched
