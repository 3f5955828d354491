. /opt/orrery/lesson.sh
replied() {
  [ -s /root/reply.txt ] || found 'There is no reply in reply.txt yet. Click the command to run it' || return
  grep -qi 'QOS Class' /root/reply.txt || found 'reply.txt has the reply to another request. Click the command to run it'
}
check 'You have asked for a higher limit alone' replied
