. /opt/orrery/lesson.sh
check 'report may run 3 pods at a time' conforms job/report 'must(.spec.parallelism == 3; "has parallelism: \(.spec.parallelism)")'
check 'It has completed' conforms job/report 'must(.spec.suspend | not; "has suspend: true, so it starts no pod"),
  must(.status.succeeded == 3; "has \(.status.succeeded // 0) of 3 successful pods")'
guard 'crawl stays suspended' conforms job/crawl 'must(.spec.suspend; "has suspend: false")'
