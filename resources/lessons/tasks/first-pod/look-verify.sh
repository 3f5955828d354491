. /opt/orrery/lesson.sh
request='"GET /hello.txt HTTP/1.1" 200'
saved() {
  local line
  line=$(grep -m1 -F "$request" /root/web.log) && kubectl logs web | grep -qFx -- "$line"
}
check 'The container has hello.txt' prints hello kubectl exec web -- cat /usr/share/nginx/html/hello.txt
check 'nginx has served it' prints "$request" kubectl logs web
check '/root/web.log has the log line of that request' saved
