. /opt/orrery/lesson.sh
check 'crawl is suspended' conforms job/crawl 'must(.spec.suspend; "has suspend: false"),
  must((.status.active // 0) == 0; "still has an active pod")'
