. /opt/orrery/lesson.sh
check 'Service api responds on controlplane' responds api 80
guard 'Service api responds on node01' saying 'A request from node01 gets no answer' \
  ssh node01 curl -fsS -m 1 "http://$(field service/api .spec.clusterIP)"
