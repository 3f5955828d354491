. /opt/orrery/lesson.sh
check 'crawl is suspended' conforms job/crawl 'want(.spec.suspend; true), must((.status.active // 0) == 0; "still has an active pod")'
check 'report completed, with 3 pods at a time' conforms job/report 'want(.spec.parallelism; 3), want(.status.succeeded; 3)'
